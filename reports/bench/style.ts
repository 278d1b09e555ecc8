/** The CSS that the benchmark page adds to that of a run report. */
import { style as runStyle } from '../page/style.ts';
import { chartHeight, chartWidth } from './chart.tsx';
import { decidingMetrics, shades } from './metrics.ts';
import { lineStyles } from './lines.tsx';
import { dashPatterns } from './standalone.ts';
import { tableStyle } from './table.tsx';

/** A cell of the plane shows only the selected metric in large type. */
const choices = decidingMetrics.map((id) => `#show-${id}:checked~.plane-scroll .${id}`).join(',');
const tints = Array.from(
  { length: shades + 1 },
  (_, shade) => `.shade-${shade}{opacity:${(0.04 + (0.42 * shade) / shades).toFixed(2)}}`,
).join('\n');

/** Each of these colours has a text contrast of at least 4.5, in both themes. */
const colours = ['ok', 'info', 'good', 'fail', 'ink', 'muted'];
const series = Array.from(
  { length: lineStyles },
  (_, at) =>
    `.colour-${at}{--series:var(--${colours[at]})}.dashes-${at}{stroke-dasharray:${dashPatterns[at]}}`,
).join('\n');

export const style = `${runStyle}
header.answers{margin-top:22px}
header.answers>.note{margin:.2rem 0 0;overflow-wrap:anywhere}
.answers .columns{margin-top:14px;gap:16px;align-items:stretch}
.answer{background:var(--panel);border:1px solid var(--line);border-top:6px solid var(--muted);border-radius:10px;padding:14px 20px 16px}
.answer.found{border-top-color:var(--good)}
.answer-plot{min-width:0;background:var(--panel);border:1px solid var(--line);border-radius:10px;padding:14px 20px 8px}
.key-metrics{display:grid;grid-template-columns:repeat(4,auto);gap:8px 16px;margin:12px 0;padding:10px 0;border-block:1px solid var(--line)}
.key-metrics dt{font-size:.82rem;color:var(--muted)}
.key-metrics dd{margin:0;font-size:1.4rem;font-weight:650;white-space:nowrap}
.sentence{font-size:1.15rem;line-height:1.4;margin:.1rem 0 .5rem;overflow-wrap:anywhere}
.sentence strong{display:block;font-size:2.1rem;line-height:1.25;letter-spacing:-.01em}
.found .sentence strong{color:var(--good)}

.choosing{display:flex;flex-wrap:wrap;gap:6px;align-items:center;font-size:.88rem}
.choosing input[type=radio]{position:absolute;opacity:0;pointer-events:none}
.choosing label{border:1px solid var(--line);border-radius:99px;padding:1px 11px;cursor:pointer}
.choosing label:hover{border-color:var(--ink)}
.choosing input:checked+label{background:var(--ink);border-color:var(--ink);color:var(--panel)}
.choosing input:focus-visible+label{outline:3px solid var(--link);outline-offset:2px}
.choice-note{margin:0 0 0 6px}
.lesson{flex-basis:100%;font-size:.97rem}
.lesson h3{font-size:1.15rem;margin:.9rem 0 0}
.control{position:relative;margin:6px 0}
.control>span{width:13rem;font-weight:600}
.choice{margin-bottom:.6rem}
.control input[type=number]{width:5.5rem;font:inherit;color:var(--ink);background:var(--panel);border:1px solid var(--muted);border-radius:6px;padding:1px 6px}
.answer ul{margin:.4rem 0 .6rem;padding-left:1.2rem;overflow-wrap:anywhere}
.shown small{position:relative;margin-left:8px}
.plane-scroll{flex-basis:100%}
.plane{border-collapse:separate;border-spacing:6px;table-layout:fixed;width:calc(100% + 12px);margin:0 -6px}
.plane th,.plane td{border:0;padding:0}
.plane thead td{width:8.8rem}
.plane th b{font-size:1.15rem}
.plane th span{display:block;font-weight:400;color:var(--muted);font-size:.8rem}
.plane thead th{white-space:normal;color:var(--ink)}
.plane caption{padding:12px 6px 0;font-size:1.15rem}
.plane caption .metric{display:none;font-size:.88rem;font-weight:400;color:var(--muted)}
.plane .chip{white-space:normal;border-radius:11px}
.of-4 .small-figures,.of-5 .small-figures,.of-6 .small-figures,.of-7 .small-figures{font-size:.78rem}
.of-4 small,.of-5 small,.of-6 small,.of-7 small,:is(.of-6,.of-7) .small-figures>:not(.linearizability),.of-6 .chip span,.of-7 .chip span,.of-6 th span,.of-7 th span{display:none}
.of-6 .shown b,.of-7 .shown b{font-size:1.2rem}
.plane tbody th{min-width:0;padding-right:6px}
.plane td.cell{position:relative;border:2px dashed var(--line);border-radius:9px;padding:8px 12px 10px;overflow:hidden}
.plane td.strict{border:2px solid var(--muted)}
.plane td.recommended{border:4px solid var(--good);padding:6px 10px 8px}
.plane td.broken{border:4px solid var(--bad)}
.cell a{color:inherit}
.cell>*{position:relative}
.cell>.shown{display:none;position:static}
.shown b{position:relative;white-space:nowrap;font-size:1.6rem;line-height:1.3;letter-spacing:-.01em}
.tint{position:absolute;inset:0;background:var(--ok)}
${tints}
${choices}{display:block}
.small-figures{list-style:none;margin:2px 0 0;padding:0;font-size:.84rem;line-height:1.45;font-variant-numeric:tabular-nums}
.missing{color:var(--muted)}
.chip{display:inline-block;margin:5px 5px 0 0;white-space:nowrap;padding:1px 9px;border-radius:99px;font-size:.8rem;font-weight:650;background:var(--ok);color:var(--on-verdict)}
.chip.recommended{background:var(--good)}
.chip.bad{background:var(--bad)}
.broken .shown b,.subject.broken{text-decoration:line-through;text-decoration-color:var(--bad)}
.legend{list-style:none;display:flex;flex-wrap:wrap;gap:2px 26px;margin:8px 0 0;padding:0;font-size:.88rem}
.frame{display:inline-block;width:22px;height:14px;border:2px dashed var(--line);border-radius:4px;vertical-align:-2px;margin-right:5px}
.frame.strict{border:2px solid var(--muted)}
${tableStyle}
.figures td{white-space:nowrap}
.figures tbody th{overflow-wrap:normal}
#failures thead th{white-space:normal;overflow-wrap:normal;vertical-align:bottom}
td.text small{display:block}
.figures td.text{white-space:normal;min-width:11rem}
.bars-table td{min-width:3.6rem}
.bars-table tbody th{min-width:10.5rem}
.bars-table :is(td.claim,td.missing),#failures td small{white-space:normal}
.bars-table td.claim{min-width:7.5rem}
.bars-table thead th{white-space:normal;vertical-align:bottom;overflow-wrap:normal}
thead td{border-top:0}
.bars-table td.best{font-weight:700}
.bar-line{display:block;width:100%;height:5px;margin-top:2px}
.bar-line rect{fill:var(--ok)}

.chart{min-width:440px}
.plots>:only-child{max-width:40rem}
.paper{fill:none}
.band{fill:var(--good);opacity:.18}
.plot .remark{font-size:11.5px}
.save{display:none;justify-content:end;gap:6px;margin:2px 2px 4px}
.save button{padding:0 8px;font-size:.78rem}
@media screen{.scripted .save{display:flex}}
.small-print{display:none}
.small-print .plot{display:inline;width:14px}
.bars-table caption{max-width:calc(100vw - 32px);font-weight:400;font-size:.88rem}
${series}
.line{fill:none;stroke:var(--series);stroke-width:1.7}
.line.recommended{stroke-width:3}
.plot .line-name{font-size:12px;fill:var(--series,var(--muted));paint-order:stroke;stroke:var(--panel);stroke-width:3px;stroke-dasharray:none}
.plot .line-name.recommended{font-weight:700}
.plot .line-name.broken{fill:var(--bad)}
.leader{stroke:var(--muted);stroke-width:.7;pointer-events:none}
.front{fill:none;stroke:var(--muted);stroke-width:1.5;stroke-dasharray:4 3}
.dot{fill:var(--panel);stroke:var(--muted);stroke-width:2}
.dot.recommended{fill:var(--good);stroke:var(--good)}
.dot.unbeaten{fill:var(--ok);stroke:var(--ok)}
.dot.chosen{fill:var(--good);stroke:var(--ink)}
.dot.excluded{fill:var(--muted);stroke:none;opacity:.6}
.plot .line-name.chosen{font-weight:700;fill:var(--ink)}
.required{stroke:var(--bad);stroke-width:1.5}
.dot.broken{stroke:var(--bad);stroke-dasharray:2 2}
path.interval,.interval path{stroke:var(--series,var(--muted));stroke-dasharray:none;stroke-width:1.6;fill:none}
.interval circle,.interval .marker{fill:var(--series,var(--muted))}
.interval .hollow{fill:var(--panel)}
.interval.fresh path,.interval.fresh circle{stroke:var(--ok);fill:var(--ok)}
#deployments details{margin:0}
.stopped{color:var(--bad);font-weight:700}
code.again{font-size:.82rem;overflow-wrap:anywhere;user-select:all}
#method table{margin-top:16px}
#method .columns th{width:11rem;font-weight:500;color:var(--muted)}

@media (max-width:640px){
.sentence strong{font-size:1.6rem}
.key-metrics{grid-template-columns:1fr 1fr}
.answer-plot .scroll{padding-left:14px}
.answer,.answer-plot{padding-inline:12px}
.plane{border-spacing:3px;width:100%;margin:0}
.of-4,.of-5,.of-6,.of-7{width:40rem}
.plane thead td{width:2.7rem}
.plane th b{white-space:nowrap;font-size:1rem}
.plane th span,.small-figures>:not(.linearizability),.shown small,.plane .chip span{display:none}
.plane .small-figures{font-size:.72rem}
.plane .chip{margin:0 4px 0 0;padding:0 6px}
.plane td.cell{padding:6px 5px}
.plane .shown b{font-size:1rem}
.even{padding-right:14px}
.even .chart{overflow:visible;min-width:0;font-size:16px;aspect-ratio:${chartWidth}/${chartHeight}}
.even .line-name{font-size:14px}
.y-name,.chart :is(.plot-title,.remark,.key){display:none}
.scroll[data-title]::before{content:attr(data-title);display:block;margin-bottom:-18px;font-size:.88rem;font-weight:650}
.small-print{display:flex}
.answer-plot .chart,.answer-plot .chart .line-name{font-size:18px}
.answer-plot .chart :is(.leader,.line-name:not(.chosen)){display:none}
.control{margin:10px 0}
.control>span{width:100%}
.control input{scroll-margin-top:10rem}
.short-answers{position:sticky;top:0;z-index:1;background:var(--panel);border-bottom:1px solid var(--line)}
.short-answers p{display:-webkit-box;-webkit-box-orient:vertical;-webkit-line-clamp:3;overflow:hidden;height:3lh;margin:4px 0;font-size:.82rem;line-height:1.3}
}
`;
