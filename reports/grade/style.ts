/** The style sheet of grade reports, which extends that of run reports. */
import { style as runStyle } from '../page/style.ts';

export const style = `${runStyle}
h3 small{font-weight:500;color:var(--muted);margin-left:.4rem}
article{border-top:1px solid var(--line);padding-top:2px;margin-top:16px}
section>h2+article{border-top:0;margin-top:0}
.advice>div{grid-template-columns:10.5rem 1fr}
.consequences{margin-top:14px;padding-left:14px;border-left:3px solid var(--line)}
.consequences details{margin:4px 0}
.consequences summary{cursor:pointer}
.consequences summary small{color:var(--muted);margin-left:.4rem}
.repro code{font-size:.75rem}
figure{margin:.8rem 0}
.points{list-style:none;margin:16px 0 0;padding:0;display:grid;grid-template-columns:repeat(auto-fit,minmax(min(100%,330px),1fr));gap:6px 14px}
.points li{display:flex;gap:12px;justify-content:space-between;border-left:5px solid var(--muted);background:var(--ground);border-radius:5px;padding:5px 11px}
.points b{white-space:nowrap;text-align:right}
.points small{display:block;font-weight:400}
.points .full{border-left-color:var(--good)}
.points .lost{border-left-color:var(--bad)}
.points .blocked{border-left-style:dotted;color:var(--muted)}
.points .open{border-left-color:var(--undecided)}
.share circle{fill:none;stroke:var(--line);stroke-width:5}
.share circle+circle{stroke:var(--good)}
.earned{list-style:none;padding:0;margin:0}
.earned li{padding:3px 0}
.earned svg{vertical-align:-4px}
.earned small{color:var(--muted)}
.earned .evidence{display:block;margin-left:23px}
.consequences details>div{scroll-margin-top:2rem}
.overview{display:flex;flex-wrap:wrap;gap:8px 32px;justify-content:space-between;align-items:center}
.overview>div{flex:1 1 18rem}
.overview figure{flex:0 1 400px;margin:0;text-align:center}
.distribution{display:block;width:100%;height:auto}
.matrix:has(tbody th) th:first-child{position:sticky;left:0;background:var(--panel)}
.distribution text{fill:var(--ink);font-size:11px}
.distribution .tick{fill:var(--muted)}
.distribution-bar{fill:var(--ok)}
.mistakes{margin:0;padding-left:1.4rem}
.mistakes li+li{margin-top:12px}
.mistakes p{margin:2px 0}
.titles{margin:10px 0;columns:24rem;font-size:.85rem;color:var(--muted)}
.titles div{break-inside:avoid;padding:1px 0}
.titles dt,.titles dd{display:inline;margin:0}
.titles dt{color:var(--ink);font-weight:600}
.matrix th,.matrix td{padding:5px 12px 5px 0}
.matrix th{white-space:normal}
.matrix td{white-space:nowrap}
.matrix thead th{vertical-align:bottom}
.matrix thead small{display:block;font-weight:400;color:var(--muted);white-space:nowrap}
.matrix button{display:block;border:0;background:none;padding:0;max-width:11rem;color:var(--ink);font-size:.8rem;font-weight:400;line-height:1.25;text-align:left;overflow-wrap:normal}
@media (max-width:640px){.matrix button{width:max-content;max-width:8rem}}
.matrix th[aria-sort] button{text-decoration:underline}
.matrix th[aria-sort=descending] button::after{content:" ↓"}
.matrix th[aria-sort=ascending] button::after{content:" ↑"}
.matrix td[title] a,.points a{color:inherit}
#filter input{font:inherit;width:min(100%,18rem);padding:2px 8px}
.matrix .full{color:var(--good)}
.matrix .lost{color:var(--bad);font-weight:650}
.matrix .blocked{color:var(--muted)}
.matrix .part,.matrix .open{color:var(--undecided);font-weight:650}
.matrix .copy{display:block;line-height:1.25;font-weight:400;color:var(--muted)}
.matrix .copy.solution{font-weight:650;color:var(--undecided)}
.matrix tfoot td,.matrix tfoot th{color:var(--muted);font-weight:500;border-top:2px solid var(--line)}
`;
