import {bytesText, countText, h} from './dom.js';
import {panel, percentText, showFailure, table} from './panels.js';

const queries = {
  shards: 'SELECT shard, ring_share, row_count, bytes FROM sys.shards ORDER BY shard',
  replicas: `SELECT shard, node_id, zone_name, role, row_count, bytes, problem FROM sys.shard_replicas
    WHERE shard IS NOT NULL ORDER BY zone_name, node_id, shard`,
  moves: `SELECT last_moved_at, from_shard, to_shard, action, from_node, to_node, reason, failure
    FROM sys.shard_moves ORDER BY last_moved_at DESC LIMIT 10`,
};

/** The shards, the nodes that hold them, and their latest moves. Hidden without shards. */
export class ShardPanel {
  #body = h('div', {class: 'panel-body'});
  element = Object.assign(panel('Shards', this.#body), {hidden: true});

  async refresh(connection) {
    try {
      const shards = await connection.rows(queries.shards);
      if (shards.length > 0) {
        const replicas = await connection.rows(queries.replicas);
        const moves = await connection.rows(queries.moves);
        this.#body.replaceChildren(...nodeMap(replicas), sizes(shards), ...history(moves));
      }
      this.element.hidden = shards.length === 0;
    } catch (e) {
      showFailure(this.#body, e);
    }
  }
}

/** A box for each node, with a tile for each of its replicas. */
function nodeMap(replicas) {
  const nodes = [...Map.groupBy(replicas, row => row.node_id)].map(([node, held]) => h('div', {class: 'card'},
    h('h3', {}, `Node ${node}`, held[0].zone_name === null ? null : `, zone ${held[0].zone_name}`),
    h('div', {class: 'replicas'}, held.map(tile))));
  return nodes.length === 0 ? [] : [
    h('div', {class: 'cards shard-nodes'}, nodes),
    h('p', {class: 'hint'}, 'Filled: leader. Outlined: follower. Dashed: listener or joining. Struck out: out of service.'),
  ];
}

function tile(row) {
  const text = `Shard ${row.shard}, ${row.role}: ${
    row.problem ?? `${countText(row.row_count)} rows, ${bytesText(row.bytes)}`}`;
  const failing = row.problem !== null && row.role !== 'joining';
  return h('span', {class: `replica ${failing ? 'failing' : row.role}`, title: text, 'aria-label': text, role: 'img'},
    row.shard);
}

function sizes(shards) {
  return table(['Shard', 'Part of the ring', 'Rows', 'Size'], shards.map(row =>
    [row.shard, percentText(Number(row.ring_share)), countText(row.row_count), bytesText(row.bytes)]));
}

function history(moves) {
  return moves.length === 0 ? [] : [table(['When', 'Group', 'Action', 'From', 'To', 'Why'], moves.map(row => [
    row.last_moved_at.slice(11, 19),
    row.from_shard,
    row.failure === null ? row.action : h('b', {class: 'failed', title: row.failure}, `${row.action} failed`),
    row.from_node,
    row.to_shard === null ? row.to_node : `group ${row.to_shard}`,
    row.reason,
  ]))];
}
