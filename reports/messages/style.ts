/** The style of the sequence diagram and its stepper. */
import { lanesMax } from './story.ts';

const positions = Array.from(
  { length: lanesMax + 1 },
  (_, at) => `.of-${at}{--lanes:${at}}.at-${at}{--at:${at}}.span-${at}{--span:${at}}`,
).join('');

export const storyStyle = `${positions}
.sequence{position:relative;margin:8px 0 8px 92px;font-size:13px;line-height:1.3;--lane:calc(100%/var(--lanes))}
.sequence .lines{position:absolute;inset:0;width:100%;height:100%}
.life{stroke:var(--muted);stroke-width:1.2}
.life.client{stroke-dasharray:2 4}
.hit{stroke-width:18;opacity:.3}
.told{stroke:var(--good);stroke-width:5}
.cells{display:grid;grid-template-columns:repeat(var(--lanes),minmax(0,1fr));text-align:center;align-items:center}
.heads{position:sticky;top:38px;z-index:1;padding:4px 0;background:var(--panel);border-bottom:1px solid var(--line);overflow-wrap:anywhere}
.row{position:relative;display:flow-root;padding:3px 0 5px;--color:var(--muted)}
.row.cells{display:grid;padding:2px 0}
.when{position:absolute;right:100%;bottom:0;width:92px;color:var(--muted);font-size:11.5px;font-variant-numeric:tabular-nums;white-space:nowrap}
.when b{display:inline-block;min-width:22px;font-weight:400}
.row p{position:relative;margin:0 0 3px calc((var(--at) + .5)*var(--lane) + 12px);overflow-wrap:anywhere}
.row p>span{background:var(--panel);padding:0 3px;border-radius:3px;box-decoration-break:clone}
.back:not(.answer) p{margin-left:0;margin-right:calc(100% - (var(--at) + var(--span) + .5)*var(--lane) + 12px);text-align:right}
.row small{margin-left:4px;color:var(--muted);font-size:11.5px;font-weight:400}
.arrow{position:relative;margin-left:calc((var(--at) + .5)*var(--lane));width:max(14px,var(--span)*var(--lane));border-top:1.5px solid var(--color)}
.arrow::after{content:"";position:absolute;right:0;top:-6px;border:5px solid transparent;border-right:0;border-left:10px solid var(--color)}
.back .arrow{scale:-1 1}
.stopped .arrow{border-top-style:dashed;clip-path:inset(-12px 20% -12px 0)}
.stopped .arrow::after{content:"✕";right:20%;top:-9px;border:0;color:var(--color);font:700 15px/17px system-ui,sans-serif}
.row.request,.row.answer{--color:var(--ok)}
.row.request p,.row.answer p,.row.event p{font-weight:650}
.row.telling{--color:var(--good)}
.row.stopped,.row.wrong{--color:var(--bad)}
.row.wrong p,.row.failure p{color:var(--bad);font-weight:700}
.wrong .arrow,.slow .arrow{border-top-width:2.5px}
.row.event p,.row.failure p{margin:2px 0 0;padding:2px 8px;border:1px solid var(--line);border-radius:5px;background:var(--ground)}
.row.failure p{border:2px solid var(--bad)}
.row.event p>span,.row.failure p>span{background:none}
.state-note{position:relative;display:inline-block;max-width:98%;padding:2px 6px;border:1px solid var(--muted);border-radius:7px;background:var(--panel);font-size:12px;overflow-wrap:anywhere}
.state-note .log{justify-content:center}
.scripted .message{cursor:pointer}
.row.current{outline:2px solid var(--link);border-radius:4px}
.row.current~.message :is(p,.arrow,small),.row.current~.message~.row .state-note{--color:var(--line);color:var(--muted);font-weight:400;border-color:var(--line)}
#story-steps:not([hidden]){display:flex;flex-direction:column-reverse;position:sticky;bottom:0;z-index:1;background:var(--panel);border-top:1px solid var(--line);padding:8px 0;font-size:13px}
.step-bar{display:flex;gap:8px;align-items:center}
.step-panes:not([hidden]){display:grid;grid-template-columns:repeat(auto-fit,minmax(140px,1fr));gap:6px 16px;max-height:min(210px,32vh);margin-bottom:6px;overflow:auto}
.step-panes h5{margin:0;font-size:13px}
.step-panes small{display:block;color:var(--muted)}
.step-panes details{margin:0}
.row .caption{display:block;margin:0}
.caption span{background:var(--panel);padding:0 3px;box-decoration-break:clone}
.event .caption span,.failure .caption span{background:none}
.listing{margin:4px 0 10px;padding:4px 0;max-height:none;border:1px solid var(--line);border-radius:5px;font-size:12px;white-space:pre-wrap;overflow-wrap:anywhere}
.listing>*{display:block;padding-left:7ch;text-indent:-7ch;color:var(--muted)}
.listing mark{background:color-mix(in srgb,var(--link) 14%,transparent);color:inherit}
.listing i{margin-left:2ch;color:var(--link);font-family:system-ui,sans-serif}
.step-code{grid-column:1/-1}
@media (max-width:640px){.sequence{margin-left:18px;font-size:12px}.heads{top:0}.when{width:20px;overflow:hidden}.row p{margin-left:min((var(--at) + .5)*var(--lane) + 8px,25%)}.back:not(.answer) p{margin-left:0;margin-right:min(100% - (var(--at) + var(--span) + .5)*var(--lane) + 8px,25%)}.state-note{padding:1px}.state-note .log i{padding:0 1px;font-size:10px;white-space:normal}.state-note,.state-note .raft{font-size:10.5px}.state-note .raft>b{font-size:9.5px;font-weight:400}}
@media (min-width:641px){.step-body{grid-column:span 2}.step-code{grid-column:span 3}}
@media print{#story-steps:not([hidden]){display:none}.heads{position:relative;top:0}.row{break-inside:avoid}}`;
