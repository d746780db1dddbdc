// Tests of the npm package etcd3 against the comma-separated ENDPOINTS.
'use strict';

const assert = require('node:assert/strict');
const { once } = require('node:events');
const { readFileSync } = require('node:fs');
const { after, beforeEach, test } = require('node:test');
const { Etcd3, EtcdLockFailedError, EtcdPermissionDeniedError } = require('etcd3');

// run.sh has created the user ann, who has access to the prefix app/.
const authEnabled = process.env.USERS === 'on';

function connect() {
  const scheme = process.env.CA_FILE ? 'https' : 'http';
  return new Etcd3({
    hosts: process.env.ENDPOINTS.split(',').map(endpoint => `${scheme}://${endpoint}`),
    credentials: process.env.CA_FILE && { rootCertificate: readFileSync(process.env.CA_FILE) },
    auth: authEnabled ? { username: 'ann', password: 'word' } : undefined,
  });
}

const client = connect();
const other = connect();
const app = client.namespace('app/');
beforeEach(() => app.delete().all());
after(() => {
  client.close();
  other.close();
});

test('keys', async () => {
  assert.equal(await app.get('a'), null);
  await app.put('a').value('1');
  await app.put('b').value(Buffer.from([0, 255]));
  assert.equal(await app.get('a').string(), '1');
  assert.deepEqual(await app.get('b').buffer(), Buffer.from([0, 255]));
  assert.deepEqual(await app.getAll().sort('Key', 'Descend').keys(), ['b', 'a']);
  assert.equal((await app.delete().key('a')).deleted, '1');
  assert.deepEqual(await app.getAll().keys(), ['b']);
});

test('transactions', async () => {
  const create = value =>
    app.if('a', 'Create', '==', 0).then(app.put('a').value(value)).else(app.get('a')).commit();
  assert.equal((await create('1')).succeeded, true);
  const second = await create('2');
  assert.equal(second.succeeded, false);
  assert.equal(second.responses[0].response_range.kvs[0].value.toString(), '1');
});

test('concurrent software transactions lose no update', async () => {
  await app.put('count').value(0);
  const increment = from =>
    from.namespace('app/').stm({ retries: 100 }).transact(async tx => {
      await tx.put('count').value((await tx.get('count').number()) + 1);
    });
  await Promise.all(Array.from({ length: 10 }, (_, i) => increment(i % 2 ? client : other)));
  assert.equal(await app.get('count').number(), 10);
});

test('watch', async () => {
  const watcher = await app.watch().prefix('').withPreviousKV().create();
  const created = once(watcher, 'put');
  await other.namespace('app/').put('a').value('1');
  assert.equal((await created)[0].value.toString(), '1');
  const deleted = once(watcher, 'delete');
  await other.namespace('app/').delete().key('a');
  assert.equal((await deleted)[1].value.toString(), '1');
  await watcher.cancel();
});

test('a lease is kept alive until it is revoked', async () => {
  const lease = app.lease(6);
  await lease.put('a').value('1');
  // The client renews it after a third of its TTL.
  for (let renewals = 0; renewals < 4; renewals++) await once(lease, 'keepaliveSucceeded');
  assert.equal(await app.get('a').string(), '1');
  await lease.revoke();
  assert.equal(await app.get('a'), null);
});

test('the lock is exclusive', async () => {
  const lock = app.lock('lock');
  await lock.acquire();
  await assert.rejects(other.namespace('app/').lock('lock').acquire(), EtcdLockFailedError);
  await lock.release();
  assert.equal(await other.namespace('app/').lock('lock').do(() => 'done'), 'done');
});

test('election', async () => {
  const election = app.election('boss', 10);
  const one = election.campaign('one');
  await one.wait();
  const observer = await election.observe();
  assert.equal(observer.leader(), 'one');
  const two = other.namespace('app/').election('boss', 10).campaign('two');
  await two.getCampaignKey();
  const proclaimed = once(observer, 'change');
  await one.proclaim('one again');
  assert.deepEqual(await proclaimed, ['one again']);
  await one.resign();
  await two.wait();
  while (observer.leader() !== 'two') await once(observer, 'change');
  assert.equal(await election.leader(), 'two');
  await observer.cancel();
  await two.resign();
});

test('permissions', { skip: !authEnabled }, async () => {
  await assert.rejects(client.get('secret').exec(), EtcdPermissionDeniedError);
  await assert.rejects(client.put('secret').value('1').exec(), EtcdPermissionDeniedError);
});
