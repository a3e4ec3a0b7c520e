import {countText, h, timeText} from './dom.js';

const structure = new Set([
  'operator', 'subject', 'inputs', 'subqueries', 'remarks', 'output', 'cost', 'estimated_rows',
  'actual_rows', 'milliseconds', 'batches', 'parts',
]);

/** A plan of EXPLAIN (FORMAT NATIVE) as a tree; with ANALYZE each operator has a bar of its time. */
export function drawPlan(plan) {
  const total = plan.milliseconds ?? 0;
  return h('div', {class: 'plan', tabIndex: 0, 'aria-label': 'Plan of the statement'},
    total > 0 ? h('p', {class: 'plan-total'}, `${timeText(total)} in all; the bars show where it went`) : null,
    h('ul', {role: 'tree'}, node(plan, total, '')));
}

/** Time in the operator itself: inputs are part of what was measured. */
function ownMillis(plan) {
  const inner = [...(plan.inputs ?? []), ...(plan.subqueries ?? [])];
  return Math.max(0, (plan.milliseconds ?? 0) - inner.reduce((sum, one) => sum + (one.milliseconds ?? 0), 0));
}

function node(plan, total, label) {
  const own = ownMillis(plan);
  const share = total > 0 ? Math.min(1, own / total) : 0;
  const bar = h('span', {class: 'bar'});
  bar.style.width = `${share * 100}%`;
  const details = Object.entries(plan).filter(([name]) => !structure.has(name));
  const children = [
    ...(plan.subqueries ?? []).map(one => node(one, total, 'subquery')),
    ...(plan.inputs ?? []).map(one => node(one, total, '')),
  ];
  return h('li', {role: 'treeitem'},
    h('div', {class: `operator${share > 0.4 ? ' costly' : ''}`},
      h('div', {class: 'operator-head'},
        label ? h('em', {}, label) : null,
        h('b', {}, plan.operator), ' ', plan.subject ?? '',
        total > 0 ? h('span', {class: 'time', title: 'time in this operator alone'},
          plan.milliseconds === undefined ? 'not run' : timeText(own)) : null),
      total > 0 ? h('div', {class: 'bar-track'}, bar) : null,
      h('div', {class: 'figures'}, figures(plan)),
      details.length === 0 ? null : h('dl', {}, details.flatMap(([name, value]) =>
        [h('dt', {}, name.replaceAll('_', ' ')), h('dd', {}, text(value))])),
      (plan.remarks ?? []).map(remark => h('p', {class: 'remark'}, remark))),
    children.length > 0 ? h('ul', {role: 'group'}, children) : null);
}

function figures(plan) {
  const estimate = plan.estimated_rows === null ? '?' : countText(plan.estimated_rows);
  return plan.actual_rows === undefined
    ? `about ${estimate} rows`
    : `${countText(plan.actual_rows)} rows (${estimate} expected)${plan.parts ? `, ${plan.parts} parts` : ''}`;
}

function text(value) {
  return value !== null && typeof value === 'object'
    ? Object.entries(value).map(([name, one]) => `${countText(one)} ${name.replaceAll('_', ' ')}`).join(', ')
    : String(value);
}
