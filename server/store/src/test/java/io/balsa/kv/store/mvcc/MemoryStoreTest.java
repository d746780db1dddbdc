package io.balsa.kv.store.mvcc;

class MemoryStoreTest extends OrderedStoreContract {
    @Override
    protected OrderedStore create() {
        return new MemoryStore();
    }
}
