/** The style of the parts of a report's header. Kinds of bar differ in lightness or pattern as well as in colour. */
export const behaviourStyle = `
.part{border-top:1px solid var(--line);margin-top:14px;padding-top:10px}
.part>h2{font-size:1.05rem;margin:0 0 6px}
#picture{margin:0;--outage:color-mix(in srgb,var(--fail) 30%,var(--panel))}
.tracks{position:relative;display:grid;grid-template-columns:auto minmax(0,1fr);gap:3px 10px;align-items:center;margin:4px 6px 2px 0;font-size:12px;line-height:1}
.tracks.marked{margin-top:24px}
.tracks>span{text-align:right;font-weight:600}
.tracks>span:is(.turns,.thin,.axis){font-weight:400;color:var(--muted)}
.tracks>svg{position:relative;width:100%;height:19px;overflow:visible}
.tracks>svg.thin{height:6px}
.tracks>svg.tall{height:36px}
.tracks>svg.service{height:16px}
.tracks>.first{margin-top:9px}
.tracks>.layer{position:absolute;grid-column:2/3;top:0;height:calc(100% - 19px);pointer-events:none}
.tracks text{fill:var(--ink);font-size:11px;text-anchor:middle;dominant-baseline:central;pointer-events:none}
.tracks .axis text{fill:var(--muted);font-size:12px}
.shading{fill:var(--ground)}
.turn rect{fill:transparent}
.tracks .turn text{font-weight:700}
#picture .ground{fill:var(--grid);fill-opacity:.55}
#picture :is(.follower,.running) rect{fill:var(--line);fill-opacity:.55}
#picture .leader rect{fill:var(--good)}
#picture .candidate rect{fill:var(--info);fill-opacity:.55}
#picture .down rect{fill:var(--ink)}
#picture .paused rect{fill:var(--mismatch)}
#picture :is(.leader,.down,.paused) text{fill:var(--on-verdict);font-weight:600}
#picture .cut-off rect{fill:url(#hatch-cut);stroke:var(--ink);stroke-width:.8}
#picture .other rect{fill:var(--muted);fill-opacity:.6}
#picture .served rect{fill:var(--ok)}
#picture .outage rect{fill:var(--outage)}
#picture .unasked rect{fill:none;stroke:var(--line);stroke-width:2}
#picture .drift rect{fill:var(--info);shape-rendering:crispEdges}
.hatch-cut{stroke:var(--ink);stroke-width:1}
.hatch-halo{stroke:var(--panel);stroke-width:1.2}
.is-violation{color:var(--bad)}
.is-agreed{color:var(--good)}
.moment line{stroke:currentColor;stroke-width:2.5}
.tracks .moment text{fill:currentColor;font-size:13px;font-weight:700;text-anchor:start}
.tracks .moment .before{text-anchor:end}
#kinds{margin-top:10px;font-variant-numeric:tabular-nums}
#kinds :is(th,td){padding:3px 0 3px 18px;text-align:right;white-space:nowrap;min-width:0}
#kinds :is(th:first-child,.errors){text-align:left}
#kinds th:first-child{padding-left:0}
#kinds .errors{white-space:normal;width:44%;max-width:0;padding-left:28px}
#kinds td.errors{color:var(--muted);font-size:.82rem;vertical-align:middle}
.errors span{display:inline-block;max-width:100%;padding-right:14px;overflow:hidden;text-overflow:ellipsis;white-space:nowrap;vertical-align:top}
.remarks{margin:8px 0 0;padding:0 0 0 1.1rem;font-size:.92rem;overflow-wrap:anywhere}
.turn-list{columns:30rem;column-gap:32px;margin:0;padding:0;list-style-position:outside;font-size:.88rem;line-height:1.35}
.turn-list li{break-inside:avoid;margin-left:2.2em;padding:2px 0;overflow-wrap:anywhere}
.turn-list li::marker{font-weight:700}
.turn-list b{font-weight:600}
@media (max-width:900px){#picture .wide{display:none}#picture .narrow{display:block}}
@media (max-width:760px){.tracks{column-gap:6px;font-size:11px}#kinds thead{display:none}#kinds tr{display:grid;grid-template-columns:repeat(4,minmax(0,auto));gap:2px 10px;padding:6px 0;border-top:1px solid var(--line)}#kinds tbody tr :is(th,td,.errors){padding:0;border:0;text-align:left;width:auto;max-width:none;white-space:normal}#kinds tbody :is(th,.errors){grid-column:1/-1}#kinds .longest{grid-column:span 2}.tracks .moment text{font-size:11px}#kinds td[data-name]::before{content:attr(data-name);display:block;color:var(--muted);font-size:.75rem}}
@media (forced-colors:active){#picture svg{forced-color-adjust:none}}`;
