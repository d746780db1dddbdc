package io.balsa.kv.store.storage;

class MemoryStoreTest extends OrderedStoreContract {
    @Override
    protected OrderedStore create() {
        return new MemoryStore();
    }
}
