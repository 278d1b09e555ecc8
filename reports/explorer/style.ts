/** The style sheet of the history explorer. Its panes keep a height, or a short page would jump with each selection. */
export const explorerStyle = `
.toolbar{display:flex;flex-wrap:wrap;gap:6px 14px;align-items:center;font-size:.85rem;color:var(--muted)}
.toolbar select,.toolbar [type=search]{font:inherit;color:var(--ink);background:var(--panel);border:1px solid var(--muted);border-radius:6px;padding:3px 6px;max-width:11rem}
#filter-find{width:8rem}
.toolbar [type=checkbox]{vertical-align:-2px}
#matching{margin-right:auto;font-size:inherit}
#minimap{display:block;width:100%;height:44px;margin:10px 0 4px;cursor:pointer;touch-action:pan-y}
#minimap .ok,#clients .dense.ok{fill:var(--ok);opacity:.45}
#minimap .mismatch,#clients .dense.mismatch{fill:var(--mismatch);opacity:.45}
#minimap .fail,#clients .dense.fail{fill:var(--fail)}
#minimap .info,#minimap .open,#clients .dense.info,#clients .dense.open{fill:var(--info)}
#minimap .blamed{fill:var(--bad)}
#minimap .window{fill:var(--ink);fill-opacity:.12;stroke:var(--ink);stroke-width:1.5}
#stage{max-height:70vh;overflow:hidden auto;scrollbar-gutter:stable;border:1px solid var(--line);border-radius:6px}
#stage.whole{max-height:none}
#clients{display:block;width:100%;font-size:12px;cursor:grab;user-select:none;touch-action:pan-y}
#clients text{fill:var(--ink)}
#clients .tick{fill:var(--muted);font-size:11px}
#clients .margin{fill:var(--panel)}
#clients .stripe{fill:var(--ground)}
#clients .fault rect{fill-opacity:.25}
#clients .op,#clients .state,#steps td,#selected h3,#selected code{font-family:ui-monospace,SFMono-Regular,Menlo,Consolas,"Liberation Mono",monospace}
#clients .op{cursor:pointer;--tint:var(--ok)}
#clients .op rect{fill:color-mix(in srgb,var(--tint) 14%,var(--panel));stroke:var(--tint)}
#clients .op.mismatch{--tint:var(--mismatch)}
#clients .op.fail{--tint:var(--fail)}
#clients .op.fail rect{fill:var(--panel);stroke-dasharray:1.5 3}
#clients .op.info,#clients .op.open{--tint:var(--info)}
#clients .op.info rect,#clients .op.open rect,#clients .tail{stroke:var(--info);stroke-dasharray:5 3}
#clients .op.other{opacity:.6}
#clients .op.proof rect{stroke:var(--bad);stroke-width:2.2}
#clients .op.blamed rect{fill:var(--bad);stroke:var(--bad);stroke-dasharray:none}
#clients .op.blamed text{fill:var(--on-verdict);font-weight:700}
#clients .ring{fill:none;stroke:var(--ink);stroke-width:2}
#clients .interval{fill:var(--ink);opacity:.07}
#clients .state rect{fill:color-mix(in srgb,var(--good) 14%,var(--panel));stroke:var(--good)}
#clients .order{fill:none;stroke:var(--good);stroke-width:1.3;opacity:.7}
#clients .points{stroke:var(--good);stroke-width:8;stroke-linecap:round}
#clients .stuck{stroke:var(--bad);stroke-width:1.6;stroke-dasharray:4 3}
#shortcuts{font-size:.8rem}
#shortcuts span{white-space:nowrap;margin-left:8px;display:inline-block}
kbd{font:inherit;border:1px solid var(--line);border-radius:4px;padding:0 4px;color:var(--ink)}
#explorer .columns{min-height:20rem}
#explorer h3{margin:.6rem 0 .1rem;font-size:.95rem;overflow-wrap:anywhere}
#steps>div{position:relative;max-height:17rem;overflow-y:auto}
#steps table{margin:0;font-size:.82rem}
#steps th{position:sticky;top:0;background:var(--panel)}
#steps td,#steps th{padding:2px 8px}
#steps td:first-child{white-space:nowrap}
#steps tbody tr{cursor:pointer}
#steps tbody tr:hover,#steps [aria-current=true]{background:var(--grid)}
#steps .unchanged{color:var(--muted)}
#selected dl{display:grid;grid-template-columns:7rem 1fr;gap:2px 12px;margin:.3rem 0;font-size:.9rem}
#selected dt{color:var(--muted)}
#selected dd{margin:0;min-width:0;overflow-wrap:anywhere}
#selected dd a+a{margin-left:12px}
#selected .bad{color:var(--bad);font-weight:600}
@media print{.toolbar,#shortcuts{display:none}#stage,#steps>div{max-height:none}#steps{display:none}}
`;
