/** The playground's style, on top of the reports'. Sizes are in rem, which grows with the screen, so a projector stays legible. */
import { style } from '../../reports/page/style.ts';
import { nodeStateStyle } from '../../reports/state/nodeState.tsx';

export const playgroundStyle: string = `${style}${nodeStateStyle}
html{font-size:clamp(13px,min(1.18vw,2.1vh),32px);scroll-padding:1rem 0 7rem}
body{font-size:1rem;line-height:1.4}
main{display:grid;gap:.6rem;max-width:none;padding:.6rem;grid-template:"top top" auto "setup verdict" auto "cluster verdict" minmax(min-content,1fr) "transport transport" auto/minmax(0,1fr) 26rem;min-height:100vh}
section,header.verdict{margin:0;padding:.6rem .9rem;border-radius:10px}
h1{font-size:1.25rem;margin-right:auto}
h2{font-size:1.05rem;margin:0}
button,select,input{font:inherit;font-size:.92rem;min-height:2rem;max-width:100%;color:var(--ink)}
select,input:not([type=range]){background:var(--panel);border:1px solid var(--muted);border-radius:6px;padding:0 .3rem}
input[type=number]{width:7rem}
button{padding:.1rem .65rem}
button:hover{background:var(--grid)}
button.primary{background:var(--link);border-color:var(--link);color:var(--on-verdict);font-weight:650}
button[aria-disabled=true]{opacity:.45;cursor:not-allowed}
button[aria-pressed=true]{border-color:var(--link);box-shadow:inset 0 0 0 2px var(--link)}
button svg{width:.9em;height:.9em;margin-right:.35em;vertical-align:-.1em;fill:currentColor}
.line{display:flex;flex-wrap:wrap;gap:.35rem .45rem;align-items:center}
.top{grid-area:top}
.notice{flex:1 0 100%;margin:0;background:var(--panel);overflow-wrap:anywhere}
.notice span{flex:1 1 14rem}
.notice input{flex:2 1 12rem}
.seeking{position:fixed;z-index:3;top:40%;left:50%;translate:-50%;padding:1rem;background:var(--panel);border:1px solid var(--muted);border-radius:10px}

.setup,.lesson{grid-area:setup}
.setup .line{align-items:end;column-gap:.5rem}
.setup .line button{margin-left:auto;padding:0 .4rem}
.setup label{display:grid;font-size:.82rem;color:var(--muted);min-width:0}
.setup select{max-width:9.2rem}
.setup .note{margin:.35rem 0 0}
.setup .more{display:grid;grid-template-columns:repeat(auto-fill,minmax(15rem,1fr));gap:.6rem 1.2rem;margin-top:.6rem;padding-top:.6rem;border-top:1px solid var(--line)}
.more .note{font-size:.8rem;margin:0}
.lesson{border-left:6px solid var(--link)}
.lesson h2{flex:1 1 0}
.lesson .primary{min-width:8rem}
.lesson .note{margin:.1rem 0}
.narration{font-size:1.1rem;min-height:4.2em;margin:.25rem 0 0}
.lesson code{font-size:.9em;padding:0 .2em;background:var(--ground);border-radius:4px}

.cluster{grid-area:cluster;display:grid;gap:.4rem 1rem;grid-template:"ring states" 1fr "legend legend" auto "actions actions" auto/minmax(0,1fr) minmax(0,1fr)}
.ring{grid-area:ring;position:relative;min-height:18rem}
.ring.flat+.states{align-self:center;min-height:12rem}
.ring>svg{position:absolute;inset:0;width:100%;height:100%;font-size:15px;user-select:none;overflow:visible}
.ring text{fill:var(--ink);text-anchor:middle;dominant-baseline:central}
.link,.disc,.packet{cursor:pointer}
.link .wire{stroke:var(--line);stroke-width:2}
.link:hover .wire{stroke:var(--link);stroke-width:3}
.link.cut .wire{stroke:var(--bad);stroke-dasharray:3 7}
.link .cross{stroke:var(--bad);stroke-width:3}
.reach{fill:transparent;stroke:transparent;stroke-width:16}
.packet .reach{stroke-width:32;stroke-linecap:round}
.in-lesson .link{pointer-events:none}
.disc .face{fill:var(--panel);stroke:var(--muted);stroke-width:2.5}
.disc .name{font-size:22px;font-weight:700}
.disc .role{font-size:11.5px;font-weight:600}
.disc.candidate .face{stroke:var(--info);stroke-width:5}
.disc.leader .face{fill:var(--good);stroke:var(--good)}
.disc.leader text{fill:var(--on-verdict)}
.disc.down .face{fill:var(--grid);stroke:var(--bad);stroke-dasharray:4 4}
.disc.paused .face{fill:var(--grid);stroke:var(--info);stroke-dasharray:10 4}
.disc.down text{fill:var(--bad)}
.halo{fill:var(--link);fill-opacity:.15;stroke:var(--link);stroke-width:1.5}
.patience{fill:none;stroke:var(--muted);stroke-width:4}
.data{--topic:var(--ok)}.election{--topic:var(--info)}.control{--topic:var(--muted)}
.shape{fill:var(--topic);stroke:var(--topic);stroke-width:2.5;stroke-linejoin:round}
.reply .shape{fill:var(--panel)}
.heading{fill:none;stroke:var(--topic);stroke-width:2}
.packet.doomed{opacity:.4}
.clamp{fill:none;stroke:var(--bad);stroke-width:3}
.ring .caption{font-size:13px;paint-order:stroke;stroke:var(--panel);stroke-width:5;stroke-linejoin:round;pointer-events:none}
.request{pointer-events:none;font-weight:650}
.request rect{fill:var(--panel);stroke:var(--ok);stroke-width:2}
.request:is(.open,.info) rect{stroke:var(--info);stroke-dasharray:5 3}
.request.fail rect{stroke:var(--fail);stroke-dasharray:2 3}
.request.culprit rect{fill:var(--bad);stroke:var(--bad)}
.request.culprit text{fill:var(--on-verdict)}
.legend{grid-area:legend;gap:0 .9rem;margin:0;font-size:.8rem}
.legend svg{width:1.2em;height:1.2em;vertical-align:-.25em}
.legend .log i{margin-right:.2em;min-width:1.1em;line-height:1.5}

.states{grid-area:states;display:grid;grid-auto-rows:1fr;list-style:none;margin:0;padding:0}
.states li{display:flex;gap:.6rem;align-items:center;padding:.15rem .3rem;border-top:1px solid var(--grid)}
.states li:first-child{border:0}
.states li.blamed{outline:2px solid var(--bad);border-radius:6px}
.states button{flex:none;font-weight:700}
.states .down>button{text-decoration:line-through;color:var(--bad);border-style:dashed}
.states .down>:not(button){font-style:italic}
.states .down .raft b{text-decoration:line-through;color:var(--muted)}
.states .raft{flex:1;font-size:.92rem;display:flex;flex-wrap:wrap;align-items:baseline;white-space:pre;min-width:0}
.states .raft>div{color:var(--muted);font-size:.8rem}
.states .log{order:1;flex:1 0 100%;min-height:1.4rem}
.states .log i{min-width:1.4rem;font-size:.86rem;line-height:1.4rem}
.states .fields{display:flex;flex-wrap:wrap;gap:0 1.4rem;font-size:1.2rem;line-height:1.25;white-space:pre-wrap;min-width:0}
.states .fields>div{display:flex}
.states .fields dt{flex:none}
.states .fields dd{font-weight:700}
.states.dense .fields{font-size:.95rem}
.states .raft+.fields{flex:0 0 5.5rem;gap:0 .6rem;line-height:1.1}
.states.dense .raft+.fields:has(div:nth-child(4)){font-size:.8rem}
.actions{grid-area:actions;display:grid;gap:.35rem;padding-top:.5rem;border-top:1px solid var(--line)}
.actions b{min-width:4.7rem}
.actions>.line>button:not(.primary){min-width:4.9rem;padding-inline:.45rem}
.hint{flex:1 1 0;min-width:0;white-space:nowrap;overflow:hidden;text-overflow:ellipsis;font-weight:650;font-size:.9rem}
.actions .links button{padding:.1rem .4rem}
.actions .links [aria-pressed=true]{color:var(--bad);border-color:var(--bad);box-shadow:none;text-decoration:line-through}
.actions code{font-size:.8rem;overflow-wrap:anywhere}

.outcome{grid-area:verdict;display:flex;flex-direction:column;gap:.6rem;min-width:0}
.verdict-head{gap:.6rem;align-items:center}
.verdict-head svg{width:1.9rem;height:1.9rem}
.verdict h2{text-wrap:balance;font-size:1.15rem;line-height:1.2}
.verdict.invalid h2{color:var(--bad)}
.verdict.valid h2{color:var(--good)}
.verdict .lead{font-size:1rem}
.verdict .note{margin:.25rem 0 0}
.advice{font-size:.88rem;margin:.3rem 0 0}
.verdict details{margin:.2rem 0 0;font-size:.88rem}
.advice>div{display:block}
.advice dt{float:left;margin-right:.5em}
.history{flex:1;display:flex;flex-direction:column;min-height:12rem}
.events{flex:1 1 0;overflow-y:auto;position:relative;list-style:none;margin:.3rem -.4rem 0;padding:0;font-size:.92rem}
.events li{display:grid;grid-template-columns:3.4rem 1.5rem minmax(0,1fr) 6rem;gap:0 .4rem;align-items:center;padding:.12rem .4rem;border-top:1px solid var(--grid);overflow-wrap:anywhere}
.events time,.events small{color:var(--muted);font-size:.8rem;font-weight:400;font-variant-numeric:tabular-nums}
.events small{grid-column:3/-1}
.events svg{width:100%;height:.7rem;overflow:visible}
.events .fault span,.events .gap span{grid-column:2/-1;color:var(--muted);font-style:italic}
.events .offending{font-weight:700;background:color-mix(in srgb,var(--bad) 11%,transparent);box-shadow:inset 3px 0 var(--bad)}
.events .culprit{color:var(--bad)}

.transport{grid-area:transport;position:sticky;bottom:0;z-index:2;padding:.4rem .9rem}
.transport .primary{min-width:6rem}
.transport input{flex:1 1 8rem;accent-color:var(--link)}
.transport time{min-width:4.5rem;text-align:right;font-variant-numeric:tabular-nums}
.transport .to-verdict{display:none;flex:none;align-items:center;border:0;padding:0}
.to-verdict svg{width:1.8rem;height:1.8rem;margin:0}
footer{padding:0 1rem 1rem}
@media (min-width:1001px){.setup .line{flex-wrap:nowrap}.setup .line label{grid-template-columns:minmax(0,1fr);white-space:nowrap}.setup .line select{width:100%}}
@media (max-width:1000px){
html{font-size:15px}.transport .to-verdict{display:flex}
main{grid-template:"top" "setup" "verdict" "cluster" "history" "transport"/minmax(0,1fr);align-content:start}
main.in-lesson{grid-template-areas:"top" "setup" "cluster" "verdict" "history" "transport"}
.outcome{display:contents}.verdict{grid-area:verdict}.history{grid-area:history;min-height:0}.events{flex:none;max-height:18rem}}
@media (min-width:1001px) and (max-width:1200px){main{grid-template-columns:minmax(0,1fr) 21rem}.events li{grid-template-columns:3rem 1.4rem minmax(0,1fr) 3rem}}
@media (max-width:640px){
main{padding:.4rem;gap:.4rem}section,header.verdict,.transport{padding:.5rem .6rem}
button,select{min-height:2.3rem}
.top h1{font-size:1.05rem}.top>select{order:1;flex:1 1 30%;min-width:0}.top .export{order:1}.top .language{order:0;flex:none}.top h1{flex:1 0 60%}.notice{order:2}
.setup .line{display:grid;grid-template-columns:repeat(3,minmax(0,1fr))}.setup .line select,.setup .line button{width:100%}
.lesson h2{flex:1 0 68%}.lesson .line button{min-width:max-content;flex:1 1 25%;padding:0 .2rem;white-space:nowrap}.lesson h2:has(+button){flex-basis:100%}.states .raft+.fields{flex-basis:4rem}.narration{font-size:1rem;min-height:7em}
.cluster{grid-template:"ring" "actions" "states" "legend"/minmax(0,1fr)}
.in-lesson .cluster{grid-template-areas:"ring" "states" "legend" "actions"}
.ring{min-height:0;aspect-ratio:44/37;max-height:36vh;width:100%}.setup>.note:not(.planted){display:none}.ring.flat{aspect-ratio:44/14}.ring.flat+.states{min-height:0}.states{grid-auto-rows:auto}.states li{min-height:3rem}
.actions b{min-width:0}.hint{flex-basis:100%;min-height:1.4em}.states .fields{font-size:1rem}.setup select{padding:0;font-size:.85rem}
.events li{grid-template-columns:3.2rem 1.4rem minmax(0,1fr) 4.5rem}
.transport button{padding:0 .2rem;font-size:.85rem;flex:1 1 auto}.transport .primary{min-width:0}.transport input{flex-basis:60%}.keys{display:none}}
`;
