#Signature file v4.1
#Version 0.1.0

CLSS public final io.balsa.client.AdminToken
cons public init(java.lang.String)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public java.lang.String secret()
meth public java.lang.String toString()
supr java.lang.Record

CLSS public final io.balsa.client.AsyncKeys
meth public io.balsa.client.AsyncKeys withTimeout(java.time.Duration)
meth public io.balsa.client.KeyWatch watch(io.balsa.client.WatchQuery,java.util.function.Consumer<io.balsa.client.KeyChanges>)
meth public io.balsa.client.KeyWatch watch(io.balsa.client.WatchQuery,java.util.function.Consumer<io.balsa.client.KeyChanges>,java.util.concurrent.Executor)
meth public java.util.concurrent.CompletableFuture<io.balsa.client.KeyFollower> follow(io.balsa.client.KeyRange,io.balsa.client.KeyFollower$Listener)
meth public java.util.concurrent.CompletableFuture<io.balsa.client.KvResponse$Committed> commit(io.balsa.client.Transaction)
meth public java.util.concurrent.CompletableFuture<io.balsa.client.KvResponse$Compacted> compact(long)
meth public java.util.concurrent.CompletableFuture<io.balsa.client.KvResponse$Deleted> delete(io.balsa.client.KeyRange)
meth public java.util.concurrent.CompletableFuture<io.balsa.client.KvResponse$History> history(io.balsa.client.Bytes,int,io.balsa.client.Consistency)
meth public java.util.concurrent.CompletableFuture<io.balsa.client.KvResponse$Page> range(io.balsa.client.RangeQuery)
meth public java.util.concurrent.CompletableFuture<io.balsa.client.KvResponse$Put> put(io.balsa.client.Bytes,io.balsa.client.Bytes)
meth public java.util.concurrent.CompletableFuture<io.balsa.client.KvResponse$Put> put(io.balsa.client.Bytes,io.balsa.client.Bytes,long)
meth public java.util.concurrent.CompletableFuture<io.balsa.client.KvResponse$Put> put(java.lang.String,java.lang.String)
meth public java.util.concurrent.CompletableFuture<io.balsa.client.KvResponse$Put> putKeepingLease(io.balsa.client.Bytes,io.balsa.client.Bytes)
meth public java.util.concurrent.CompletableFuture<io.balsa.client.KvResponse$PutWithPrevious> getAndPut(io.balsa.client.Bytes,io.balsa.client.Bytes,long)
meth public java.util.concurrent.CompletableFuture<io.balsa.client.KvResponse$PutWithPrevious> getAndPut(java.lang.String,java.lang.String)
meth public java.util.concurrent.CompletableFuture<java.util.Optional<io.balsa.client.KeyValue>> get(io.balsa.client.Bytes)
meth public java.util.concurrent.CompletableFuture<java.util.Optional<io.balsa.client.KeyValue>> get(java.lang.String)
meth public java.util.concurrent.Flow$Publisher<io.balsa.client.KeyChanges> changes(io.balsa.client.WatchQuery)
supr java.lang.Object

CLSS public final io.balsa.client.AsyncLeases
meth public io.balsa.client.AsyncLeases withTimeout(java.time.Duration)
meth public java.util.concurrent.CompletableFuture<io.balsa.client.KeptLease> keepAlive(java.time.Duration,java.util.function.Consumer<io.balsa.client.LeaseState>)
meth public java.util.concurrent.CompletableFuture<io.balsa.client.KeptLease> keepAlive(long,java.util.function.Consumer<io.balsa.client.LeaseState>)
meth public java.util.concurrent.CompletableFuture<io.balsa.client.LeaseStatus> grant(java.time.Duration)
meth public java.util.concurrent.CompletableFuture<java.lang.Void> revoke(long)
meth public java.util.concurrent.CompletableFuture<java.util.List<java.lang.Long>> list()
meth public java.util.concurrent.CompletableFuture<java.util.Optional<io.balsa.client.LeaseStatus>> status(long,boolean)
supr java.lang.Object

CLSS public final io.balsa.client.BalsaClient
innr public final static !enum ConnectionState
intf java.lang.AutoCloseable
meth public !varargs static io.balsa.client.BalsaClient of(java.lang.String[])
meth public io.balsa.client.AsyncKeys asyncKeys()
meth public io.balsa.client.AsyncLeases asyncLeases()
meth public io.balsa.client.Keys keys()
meth public io.balsa.client.Leases leases()
meth public io.balsa.client.Listenable<io.balsa.client.BalsaClient$ConnectionState> connection()
meth public io.balsa.client.admin.Admin admin()
meth public io.balsa.client.admin.AsyncAdmin asyncAdmin()
meth public io.balsa.client.admin.AsyncMaintenance asyncMaintenance()
meth public io.balsa.client.admin.Maintenance maintenance()
meth public io.balsa.client.recipes.Recipes recipes()
meth public io.balsa.client.users.AsyncUsers asyncUsers()
meth public io.balsa.client.users.Users users()
meth public java.util.concurrent.CompletableFuture<java.lang.Void> closeAsync()
meth public static io.balsa.client.BalsaClient of(io.balsa.client.ClientOptions)
meth public void close()
supr java.lang.Object

CLSS public final static !enum io.balsa.client.BalsaClient$ConnectionState
 outer io.balsa.client.BalsaClient
fld public final static io.balsa.client.BalsaClient$ConnectionState CLOSED
fld public final static io.balsa.client.BalsaClient$ConnectionState CONNECTED
fld public final static io.balsa.client.BalsaClient$ConnectionState CONNECTING
fld public final static io.balsa.client.BalsaClient$ConnectionState LOST
fld public final static io.balsa.client.BalsaClient$ConnectionState RECONNECTED
fld public final static io.balsa.client.BalsaClient$ConnectionState SUSPENDED
meth public boolean isConnected()
meth public static io.balsa.client.BalsaClient$ConnectionState valueOf(java.lang.String)
meth public static io.balsa.client.BalsaClient$ConnectionState[] values()
supr java.lang.Enum<io.balsa.client.BalsaClient$ConnectionState>

CLSS public final io.balsa.client.Bytes
fld public final static io.balsa.client.Bytes EMPTY
intf java.lang.Comparable<io.balsa.client.Bytes>
meth public boolean equals(java.lang.Object)
meth public boolean isEmpty()
meth public boolean isText()
meth public boolean startsWith(io.balsa.client.Bytes)
meth public byte at(int)
meth public byte[] toArray()
meth public int compareTo(io.balsa.client.Bytes)
meth public int hashCode()
meth public int size()
meth public io.balsa.client.Bytes concat(io.balsa.client.Bytes)
meth public io.balsa.client.Bytes slice(int)
meth public io.balsa.client.Bytes slice(int,int)
meth public java.io.InputStream newInputStream()
meth public java.lang.String text()
meth public java.lang.String toString()
meth public java.nio.ByteBuffer buffer()
meth public static io.balsa.client.Bytes copyOf(byte[])
meth public static io.balsa.client.Bytes copyOf(java.nio.ByteBuffer)
meth public static io.balsa.client.Bytes of(java.lang.String)
meth public void writeTo(java.io.OutputStream) throws java.io.IOException
supr java.lang.Object

CLSS public final io.balsa.client.CallFailure
cons public init(io.balsa.client.FailureReason,java.lang.String,boolean)
cons public init(io.balsa.client.FailureReason,java.lang.String,boolean,io.balsa.client.CallFailure$Leader,java.lang.Throwable)
innr public final static Leader
meth public boolean mayHaveBeenApplied()
meth public io.balsa.client.CallFailure asIndeterminate()
meth public io.balsa.client.CallFailure asNotApplied()
meth public io.balsa.client.CallFailure at(io.balsa.client.Endpoint)
meth public io.balsa.client.FailureReason reason()
meth public java.util.Optional<io.balsa.client.CallFailure$Leader> leader()
meth public java.util.Optional<io.balsa.client.Endpoint> member()
supr java.lang.RuntimeException

CLSS public final static io.balsa.client.CallFailure$Leader
 outer io.balsa.client.CallFailure
cons public init(long,java.lang.String)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String clientAddress()
meth public long id()
supr java.lang.Record

CLSS public final io.balsa.client.ClientOptions
fld public final static int ENDPOINTS_MAX = 64
innr public abstract interface static CallObserver
innr public final static Attempt
innr public final static Backoff
innr public final static Login
meth public !varargs static io.balsa.client.ClientOptions of(java.lang.String[])
meth public int inFlightCallsMax()
meth public int pendingWritesMax()
meth public int responseBytesMax()
meth public io.balsa.client.AdminToken adminToken()
meth public io.balsa.client.ClientOptions withAdminToken(io.balsa.client.AdminToken)
meth public io.balsa.client.ClientOptions withAttemptTimeout(java.time.Duration)
meth public io.balsa.client.ClientOptions withBackoff(io.balsa.client.ClientOptions$Backoff)
meth public io.balsa.client.ClientOptions withInFlightCallsMax(int)
meth public io.balsa.client.ClientOptions withLogin(io.balsa.client.ClientOptions$Login)
meth public io.balsa.client.ClientOptions withObserver(io.balsa.client.ClientOptions$CallObserver)
meth public io.balsa.client.ClientOptions withPendingWritesMax(int)
meth public io.balsa.client.ClientOptions withResponseBytesMax(int)
meth public io.balsa.client.ClientOptions withSecurity(io.balsa.client.ConnectionSecurity)
meth public io.balsa.client.ClientOptions withTimeout(java.time.Duration)
meth public io.balsa.client.ClientOptions$Backoff backoff()
meth public io.balsa.client.ClientOptions$CallObserver observer()
meth public io.balsa.client.ClientOptions$Login login()
meth public io.balsa.client.ConnectionSecurity security()
meth public java.time.Duration attemptTimeout()
meth public java.time.Duration timeout()
meth public java.util.List<io.balsa.client.Endpoint> endpoints()
meth public static io.balsa.client.ClientOptions of(java.util.List<io.balsa.client.Endpoint>)
supr java.lang.Object

CLSS public final static io.balsa.client.ClientOptions$Attempt
 outer io.balsa.client.ClientOptions
cons public init(java.lang.String,io.balsa.client.Endpoint,java.time.Duration,java.util.Optional<io.balsa.client.FailureReason>)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public io.balsa.client.Endpoint member()
meth public java.lang.String method()
meth public java.time.Duration time()
meth public java.util.Optional<io.balsa.client.FailureReason> failure()
supr java.lang.Record

CLSS public final static io.balsa.client.ClientOptions$Backoff
 outer io.balsa.client.ClientOptions
cons public init(java.time.Duration,java.time.Duration)
fld public final static io.balsa.client.ClientOptions$Backoff DEFAULT
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.time.Duration first()
meth public java.time.Duration max()
meth public long nanos(int,java.util.random.RandomGenerator)
supr java.lang.Record

CLSS public abstract interface static io.balsa.client.ClientOptions$CallObserver
 outer io.balsa.client.ClientOptions
 anno 0 java.lang.FunctionalInterface()
meth public abstract void onEnd(io.balsa.client.ClientOptions$Attempt)

CLSS public final static io.balsa.client.ClientOptions$Login
 outer io.balsa.client.ClientOptions
cons public init(java.lang.String,java.lang.String)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public java.lang.String password()
meth public java.lang.String toString()
meth public java.lang.String user()
supr java.lang.Record

CLSS public final io.balsa.client.Condition
innr public final static !enum Attribute
innr public final static !enum Relation
meth public java.lang.String toString()
meth public static io.balsa.client.Condition absent(io.balsa.client.Bytes)
meth public static io.balsa.client.Condition absent(java.lang.String)
meth public static io.balsa.client.Condition all(java.util.List<io.balsa.client.Condition>)
meth public static io.balsa.client.Condition compare(io.balsa.client.KeyRange,io.balsa.client.Condition$Attribute,io.balsa.client.Condition$Relation,long)
meth public static io.balsa.client.Condition compareValue(io.balsa.client.KeyRange,io.balsa.client.Condition$Relation,io.balsa.client.Bytes)
meth public static io.balsa.client.Condition exists(java.lang.String)
meth public static io.balsa.client.Condition unchanged(io.balsa.client.KeyValue)
meth public static io.balsa.client.Condition unchangedSince(io.balsa.client.Bytes,long)
meth public static io.balsa.client.Condition value(io.balsa.client.Bytes,io.balsa.client.Bytes)
meth public static io.balsa.client.Condition value(java.lang.String,java.lang.String)
supr java.lang.Object

CLSS public final static !enum io.balsa.client.Condition$Attribute
 outer io.balsa.client.Condition
fld public final static io.balsa.client.Condition$Attribute CREATE_REVISION
fld public final static io.balsa.client.Condition$Attribute LEASE
fld public final static io.balsa.client.Condition$Attribute MOD_REVISION
fld public final static io.balsa.client.Condition$Attribute VERSION
meth public static io.balsa.client.Condition$Attribute valueOf(java.lang.String)
meth public static io.balsa.client.Condition$Attribute[] values()
supr java.lang.Enum<io.balsa.client.Condition$Attribute>

CLSS public final static !enum io.balsa.client.Condition$Relation
 outer io.balsa.client.Condition
fld public final static io.balsa.client.Condition$Relation EQUAL
fld public final static io.balsa.client.Condition$Relation GREATER
fld public final static io.balsa.client.Condition$Relation LESS
fld public final static io.balsa.client.Condition$Relation NOT_EQUAL
meth public static io.balsa.client.Condition$Relation valueOf(java.lang.String)
meth public static io.balsa.client.Condition$Relation[] values()
supr java.lang.Enum<io.balsa.client.Condition$Relation>

CLSS public abstract interface io.balsa.client.ConnectionSecurity
innr public final static Plaintext
innr public final static Tls

CLSS public final static io.balsa.client.ConnectionSecurity$Plaintext
 outer io.balsa.client.ConnectionSecurity
cons public init()
intf io.balsa.client.ConnectionSecurity
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
supr java.lang.Record

CLSS public final static io.balsa.client.ConnectionSecurity$Tls
 outer io.balsa.client.ConnectionSecurity
cons public init(java.nio.file.Path)
cons public init(java.nio.file.Path,java.nio.file.Path,java.nio.file.Path)
intf io.balsa.client.ConnectionSecurity
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.nio.file.Path authorities()
meth public java.nio.file.Path certificate()
meth public java.nio.file.Path key()
supr java.lang.Record

CLSS public final !enum io.balsa.client.Consistency
fld public final static io.balsa.client.Consistency FOLLOWER
fld public final static io.balsa.client.Consistency LINEARIZABLE
fld public final static io.balsa.client.Consistency LOCAL
meth public static io.balsa.client.Consistency valueOf(java.lang.String)
meth public static io.balsa.client.Consistency[] values()
supr java.lang.Enum<io.balsa.client.Consistency>

CLSS public final io.balsa.client.Endpoint
cons public init(java.lang.String,int)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public int port()
meth public java.lang.String host()
meth public java.lang.String toString()
meth public static io.balsa.client.Endpoint parse(java.lang.String)
meth public static java.util.List<io.balsa.client.Endpoint> parseList(java.lang.String)
supr java.lang.Record

CLSS public final !enum io.balsa.client.FailureReason
fld public final static io.balsa.client.FailureReason ALREADY_INITIALIZED
fld public final static io.balsa.client.FailureReason CHANGE_REJECTED
fld public final static io.balsa.client.FailureReason CLOSED
fld public final static io.balsa.client.FailureReason CLUSTER_CHANGED
fld public final static io.balsa.client.FailureReason COMPACTED
fld public final static io.balsa.client.FailureReason DISK_FULL
fld public final static io.balsa.client.FailureReason INTERNAL
fld public final static io.balsa.client.FailureReason INTERRUPTED
fld public final static io.balsa.client.FailureReason INVALID
fld public final static io.balsa.client.FailureReason LOGIN_EXPIRED
fld public final static io.balsa.client.FailureReason NOT_A_MEMBER
fld public final static io.balsa.client.FailureReason NOT_FOUND
fld public final static io.balsa.client.FailureReason NOT_LEADER
fld public final static io.balsa.client.FailureReason NO_LEADER
fld public final static io.balsa.client.FailureReason OVERLOADED
fld public final static io.balsa.client.FailureReason PERMISSION_DENIED
fld public final static io.balsa.client.FailureReason SESSION_LOST
fld public final static io.balsa.client.FailureReason STOPPED
fld public final static io.balsa.client.FailureReason STORE_FULL
fld public final static io.balsa.client.FailureReason TIMED_OUT
fld public final static io.balsa.client.FailureReason TOO_LARGE
fld public final static io.balsa.client.FailureReason UNAUTHENTICATED
fld public final static io.balsa.client.FailureReason UNKNOWN_MEMBER
fld public final static io.balsa.client.FailureReason UNREACHABLE
fld public final static io.balsa.client.FailureReason UNSUPPORTED
meth public boolean isTransient()
meth public static io.balsa.client.FailureReason valueOf(java.lang.String)
meth public static io.balsa.client.FailureReason[] values()
supr java.lang.Enum<io.balsa.client.FailureReason>

CLSS public final io.balsa.client.KeptLease
intf io.balsa.client.Listenable<io.balsa.client.LeaseState>
intf java.lang.AutoCloseable
meth public io.balsa.client.LeaseState state()
meth public io.balsa.client.Subscription onChange(java.util.function.Consumer<? super io.balsa.client.LeaseState>,java.util.concurrent.Executor)
meth public java.time.Duration ttl()
meth public java.util.concurrent.CompletableFuture<java.lang.Void> end()
meth public long id()
meth public void close()
meth public void stop()
supr java.lang.Object

CLSS public final io.balsa.client.KeyChanges
cons public init(long,java.util.List<io.balsa.client.KeyChanges$Change>)
innr public final static Change
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.util.List<io.balsa.client.KeyChanges$Change> changes()
meth public long revision()
supr java.lang.Record

CLSS public final static io.balsa.client.KeyChanges$Change
 outer io.balsa.client.KeyChanges
cons public init(io.balsa.client.KeyValue,java.util.Optional<io.balsa.client.KeyValue>)
meth public boolean isDeletion()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public io.balsa.client.KeyValue current()
meth public java.util.Optional<io.balsa.client.KeyValue> previous()
supr java.lang.Record

CLSS public final io.balsa.client.KeyFollower
innr public abstract interface static Listener
intf java.lang.AutoCloseable
meth public java.util.concurrent.CompletableFuture<java.lang.Void> end()
meth public void close()
meth public void requestProgress()
supr java.lang.Object

CLSS public abstract interface static io.balsa.client.KeyFollower$Listener
 outer io.balsa.client.KeyFollower
meth public abstract void onChanges(io.balsa.client.KeyChanges)
meth public abstract void onSnapshot(java.util.List<io.balsa.client.KeyValue>,long)

CLSS public final io.balsa.client.KeyRange
cons public init(io.balsa.client.Bytes,io.balsa.client.Bytes)
fld public final static io.balsa.client.KeyRange ALL
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public io.balsa.client.Bytes end()
meth public io.balsa.client.Bytes first()
meth public static io.balsa.client.KeyRange from(io.balsa.client.Bytes)
meth public static io.balsa.client.KeyRange of(io.balsa.client.Bytes)
meth public static io.balsa.client.KeyRange of(java.lang.String)
meth public static io.balsa.client.KeyRange startingWith(io.balsa.client.Bytes)
meth public static io.balsa.client.KeyRange startingWith(java.lang.String)
supr java.lang.Record

CLSS public final io.balsa.client.KeyValue
cons public init(io.balsa.client.Bytes,io.balsa.client.Bytes,long,long,long,long)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public io.balsa.client.Bytes key()
meth public io.balsa.client.Bytes value()
meth public java.lang.String name()
meth public java.lang.String text()
meth public long createRevision()
meth public long lease()
meth public long modRevision()
meth public long version()
supr java.lang.Record

CLSS public final io.balsa.client.KeyWatch
intf java.lang.AutoCloseable
meth public java.util.concurrent.CompletableFuture<java.lang.Void> end()
meth public void close()
meth public void requestProgress()
supr java.lang.Object

CLSS public final io.balsa.client.Keys
meth public boolean delete(java.lang.String)
meth public boolean putIfAbsent(java.lang.String,java.lang.String)
meth public boolean replace(java.lang.String,java.lang.String,java.lang.String)
meth public io.balsa.client.Keys withTimeout(java.time.Duration)
meth public io.balsa.client.KvResponse$Committed commit(io.balsa.client.Transaction)
meth public io.balsa.client.KvResponse$Compacted compact(long)
meth public io.balsa.client.KvResponse$Deleted delete(io.balsa.client.KeyRange)
meth public io.balsa.client.KvResponse$History history(io.balsa.client.Bytes,int,io.balsa.client.Consistency)
meth public io.balsa.client.KvResponse$Page range(io.balsa.client.KeyRange)
meth public io.balsa.client.KvResponse$Page range(io.balsa.client.RangeQuery)
meth public io.balsa.client.KvResponse$Put put(io.balsa.client.Bytes,io.balsa.client.Bytes)
meth public io.balsa.client.KvResponse$Put put(io.balsa.client.Bytes,io.balsa.client.Bytes,long)
meth public io.balsa.client.KvResponse$Put put(java.lang.String,java.lang.String)
meth public io.balsa.client.KvResponse$Put put(java.lang.String,java.lang.String,long)
meth public io.balsa.client.KvResponse$Put putKeepingLease(io.balsa.client.Bytes,io.balsa.client.Bytes)
meth public io.balsa.client.KvResponse$PutWithPrevious getAndPut(io.balsa.client.Bytes,io.balsa.client.Bytes,long)
meth public io.balsa.client.KvResponse$PutWithPrevious getAndPut(java.lang.String,java.lang.String)
meth public java.util.Optional<io.balsa.client.KeyValue> get(io.balsa.client.Bytes)
meth public java.util.Optional<io.balsa.client.KeyValue> get(java.lang.String)
meth public java.util.Optional<java.lang.String> text(java.lang.String)
supr java.lang.Object

CLSS public abstract interface io.balsa.client.KvResponse
innr public final static Committed
innr public final static Compacted
innr public final static Deleted
innr public final static History
innr public final static Origin
innr public final static Page
innr public final static Put
innr public final static PutWithPrevious
meth public abstract io.balsa.client.KvResponse$Origin origin()

CLSS public final static io.balsa.client.KvResponse$Committed
 outer io.balsa.client.KvResponse
cons public init(io.balsa.client.KvResponse$Origin,boolean,java.util.List<io.balsa.client.KvResponse>)
intf io.balsa.client.KvResponse
meth public boolean succeeded()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public io.balsa.client.KvResponse$Origin origin()
meth public io.balsa.client.KvResponse$Page page(int)
meth public java.util.List<io.balsa.client.KvResponse> results()
supr java.lang.Record

CLSS public final static io.balsa.client.KvResponse$Compacted
 outer io.balsa.client.KvResponse
cons public init(io.balsa.client.KvResponse$Origin)
intf io.balsa.client.KvResponse
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public io.balsa.client.KvResponse$Origin origin()
supr java.lang.Record

CLSS public final static io.balsa.client.KvResponse$Deleted
 outer io.balsa.client.KvResponse
cons public init(io.balsa.client.KvResponse$Origin,long)
intf io.balsa.client.KvResponse
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public io.balsa.client.KvResponse$Origin origin()
meth public long count()
supr java.lang.Record

CLSS public final static io.balsa.client.KvResponse$History
 outer io.balsa.client.KvResponse
cons public init(io.balsa.client.KvResponse$Origin,java.util.List<io.balsa.client.KeyValue>,boolean)
intf io.balsa.client.KvResponse
meth public boolean more()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public io.balsa.client.KvResponse$Origin origin()
meth public java.util.List<io.balsa.client.KeyValue> changes()
supr java.lang.Record

CLSS public final static io.balsa.client.KvResponse$Origin
 outer io.balsa.client.KvResponse
cons public init(long,long,long)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public long member()
meth public long revision()
meth public long term()
supr java.lang.Record

CLSS public final static io.balsa.client.KvResponse$Page
 outer io.balsa.client.KvResponse
cons public init(io.balsa.client.KvResponse$Origin,java.util.List<io.balsa.client.KeyValue>,boolean,long)
intf io.balsa.client.KvResponse
meth public boolean more()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public io.balsa.client.KvResponse$Origin origin()
meth public java.util.List<io.balsa.client.KeyValue> keyValues()
meth public java.util.Optional<io.balsa.client.KeyValue> first()
meth public long count()
supr java.lang.Record

CLSS public final static io.balsa.client.KvResponse$Put
 outer io.balsa.client.KvResponse
cons public init(io.balsa.client.KvResponse$Origin)
intf io.balsa.client.KvResponse
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public io.balsa.client.KvResponse$Origin origin()
supr java.lang.Record

CLSS public final static io.balsa.client.KvResponse$PutWithPrevious
 outer io.balsa.client.KvResponse
cons public init(io.balsa.client.KvResponse$Origin,java.util.Optional<io.balsa.client.KeyValue>)
intf io.balsa.client.KvResponse
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public io.balsa.client.KvResponse$Origin origin()
meth public java.util.Optional<io.balsa.client.KeyValue> previous()
supr java.lang.Record

CLSS public final !enum io.balsa.client.LeaseState
fld public final static io.balsa.client.LeaseState HELD
fld public final static io.balsa.client.LeaseState IN_DOUBT
fld public final static io.balsa.client.LeaseState LOST
meth public static io.balsa.client.LeaseState valueOf(java.lang.String)
meth public static io.balsa.client.LeaseState[] values()
supr java.lang.Enum<io.balsa.client.LeaseState>

CLSS public final io.balsa.client.LeaseStatus
cons public init(long,java.time.Duration,java.time.Duration,java.util.List<io.balsa.client.Bytes>)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.time.Duration remaining()
meth public java.time.Duration ttl()
meth public java.util.List<io.balsa.client.Bytes> keys()
meth public long id()
supr java.lang.Record

CLSS public final io.balsa.client.Leases
meth public io.balsa.client.KeptLease keepAlive(java.time.Duration)
meth public io.balsa.client.KeptLease keepAlive(java.time.Duration,java.util.function.Consumer<io.balsa.client.LeaseState>)
meth public io.balsa.client.KeptLease keepAlive(long,java.util.function.Consumer<io.balsa.client.LeaseState>)
meth public io.balsa.client.LeaseStatus grant(java.time.Duration)
meth public io.balsa.client.Leases withTimeout(java.time.Duration)
meth public java.util.List<java.lang.Long> list()
meth public java.util.Optional<io.balsa.client.LeaseStatus> status(long,boolean)
meth public void revoke(long)
supr java.lang.Object

CLSS public abstract interface io.balsa.client.Listenable<%0 extends java.lang.Object>
meth public abstract io.balsa.client.Subscription onChange(java.util.function.Consumer<? super {io.balsa.client.Listenable%0}>,java.util.concurrent.Executor)
meth public io.balsa.client.Subscription onChange(java.util.function.Consumer<? super {io.balsa.client.Listenable%0}>)

CLSS public final io.balsa.client.Operation
meth public java.lang.String toString()
meth public static io.balsa.client.Operation delete(io.balsa.client.KeyRange)
meth public static io.balsa.client.Operation delete(java.lang.String)
meth public static io.balsa.client.Operation get(java.lang.String)
meth public static io.balsa.client.Operation put(io.balsa.client.Bytes,io.balsa.client.Bytes,long)
meth public static io.balsa.client.Operation put(java.lang.String,java.lang.String)
meth public static io.balsa.client.Operation putKeepingLease(io.balsa.client.Bytes,io.balsa.client.Bytes)
meth public static io.balsa.client.Operation range(io.balsa.client.RangeQuery)
meth public static io.balsa.client.Operation transaction(io.balsa.client.Transaction)
supr java.lang.Object

CLSS public final io.balsa.client.RangeQuery
innr public final static !enum Content
innr public final static !enum SortBy
meth public io.balsa.client.Consistency consistency()
meth public io.balsa.client.RangeQuery ascending(io.balsa.client.RangeQuery$SortBy)
meth public io.balsa.client.RangeQuery at(long)
meth public io.balsa.client.RangeQuery createdBetween(long,long)
meth public io.balsa.client.RangeQuery descending(io.balsa.client.RangeQuery$SortBy)
meth public io.balsa.client.RangeQuery limit(int)
meth public io.balsa.client.RangeQuery modifiedBetween(long,long)
meth public io.balsa.client.RangeQuery with(io.balsa.client.Consistency)
meth public io.balsa.client.RangeQuery with(io.balsa.client.RangeQuery$Content)
meth public static io.balsa.client.RangeQuery of(io.balsa.client.KeyRange)
supr java.lang.Object

CLSS public final static !enum io.balsa.client.RangeQuery$Content
 outer io.balsa.client.RangeQuery
fld public final static io.balsa.client.RangeQuery$Content COUNT
fld public final static io.balsa.client.RangeQuery$Content KEYS
fld public final static io.balsa.client.RangeQuery$Content KEY_VALUES
meth public static io.balsa.client.RangeQuery$Content valueOf(java.lang.String)
meth public static io.balsa.client.RangeQuery$Content[] values()
supr java.lang.Enum<io.balsa.client.RangeQuery$Content>

CLSS public final static !enum io.balsa.client.RangeQuery$SortBy
 outer io.balsa.client.RangeQuery
fld public final static io.balsa.client.RangeQuery$SortBy CREATE_REVISION
fld public final static io.balsa.client.RangeQuery$SortBy KEY
fld public final static io.balsa.client.RangeQuery$SortBy MOD_REVISION
fld public final static io.balsa.client.RangeQuery$SortBy VALUE
fld public final static io.balsa.client.RangeQuery$SortBy VERSION
meth public static io.balsa.client.RangeQuery$SortBy valueOf(java.lang.String)
meth public static io.balsa.client.RangeQuery$SortBy[] values()
supr java.lang.Enum<io.balsa.client.RangeQuery$SortBy>

CLSS public abstract interface io.balsa.client.Subscription
intf java.lang.AutoCloseable
meth public abstract void close()

CLSS public final io.balsa.client.Transaction
meth public !varargs io.balsa.client.Transaction otherwise(io.balsa.client.Operation[])
meth public !varargs io.balsa.client.Transaction then(io.balsa.client.Operation[])
meth public !varargs static io.balsa.client.Transaction of(io.balsa.client.Operation[])
meth public !varargs static io.balsa.client.Transaction when(io.balsa.client.Condition[])
meth public java.lang.String toString()
supr java.lang.Object

CLSS public final io.balsa.client.WatchQuery
cons public init(io.balsa.client.KeyRange,long,io.balsa.client.WatchQuery$Content)
innr public final static !enum Content
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public io.balsa.client.KeyRange keys()
meth public io.balsa.client.WatchQuery from(long)
meth public io.balsa.client.WatchQuery withPrevious()
meth public io.balsa.client.WatchQuery$Content content()
meth public long startRevision()
meth public static io.balsa.client.WatchQuery of(io.balsa.client.KeyRange)
supr java.lang.Record

CLSS public final static !enum io.balsa.client.WatchQuery$Content
 outer io.balsa.client.WatchQuery
fld public final static io.balsa.client.WatchQuery$Content CHANGE
fld public final static io.balsa.client.WatchQuery$Content CHANGE_AND_PREVIOUS
meth public static io.balsa.client.WatchQuery$Content valueOf(java.lang.String)
meth public static io.balsa.client.WatchQuery$Content[] values()
supr java.lang.Enum<io.balsa.client.WatchQuery$Content>

CLSS public final io.balsa.client.admin.Admin
cons public init(io.balsa.client.admin.AsyncAdmin)
meth public io.balsa.client.admin.Admin withExpected(io.balsa.client.admin.EntryId)
meth public io.balsa.client.admin.Admin withTimeout(java.time.Duration)
meth public io.balsa.client.admin.ClusterHealth health(io.balsa.client.Endpoint)
meth public io.balsa.client.admin.EntryId snapshot(io.balsa.client.Endpoint)
meth public io.balsa.client.admin.MemberStatus status(io.balsa.client.Endpoint)
meth public io.balsa.client.admin.Membership addLearner(io.balsa.client.admin.MemberAddress,io.balsa.client.admin.Promotion)
meth public io.balsa.client.admin.Membership addLearner(io.balsa.client.admin.MemberAddress,io.balsa.client.admin.Promotion,java.time.Duration)
meth public io.balsa.client.admin.Membership changeMembership(java.util.List<io.balsa.client.admin.MemberAddress>,io.balsa.client.admin.OtherMembers)
meth public io.balsa.client.admin.Membership init(io.balsa.client.Endpoint,java.util.List<io.balsa.client.admin.MemberAddress>)
meth public io.balsa.client.admin.Membership move(java.util.List<io.balsa.client.admin.MemberAddress>)
meth public io.balsa.client.admin.Membership promote(java.util.List<java.lang.Long>)
meth public io.balsa.client.admin.Membership remove(java.util.List<java.lang.Long>)
meth public io.balsa.client.admin.Membership removeWhenSafe(java.util.List<java.lang.Long>)
meth public io.balsa.client.admin.TransferResult transfer()
meth public io.balsa.client.admin.TransferResult transfer(long)
meth public java.util.List<io.balsa.client.admin.TimeMark> revisionTimes(io.balsa.client.Endpoint)
supr java.lang.Object

CLSS public final io.balsa.client.admin.Alarm
cons public init(long,java.lang.String)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String type()
meth public long member()
supr java.lang.Record

CLSS public final io.balsa.client.admin.AsyncAdmin
meth public io.balsa.client.admin.AsyncAdmin withExpected(io.balsa.client.admin.EntryId)
meth public io.balsa.client.admin.AsyncAdmin withTimeout(java.time.Duration)
meth public io.balsa.client.admin.SnapshotDownload downloadSnapshot(io.balsa.client.Endpoint,java.io.OutputStream)
meth public io.balsa.client.admin.StatusWatch watch(io.balsa.client.Endpoint,java.util.function.Consumer<io.balsa.client.admin.MemberStatus>)
meth public java.util.concurrent.CompletableFuture<io.balsa.client.admin.ClusterHealth> health(io.balsa.client.Endpoint)
meth public java.util.concurrent.CompletableFuture<io.balsa.client.admin.EntryId> snapshot(io.balsa.client.Endpoint)
meth public java.util.concurrent.CompletableFuture<io.balsa.client.admin.MemberStatus> status(io.balsa.client.Endpoint)
meth public java.util.concurrent.CompletableFuture<io.balsa.client.admin.Membership> addLearner(io.balsa.client.admin.MemberAddress,io.balsa.client.admin.Promotion)
meth public java.util.concurrent.CompletableFuture<io.balsa.client.admin.Membership> addLearner(io.balsa.client.admin.MemberAddress,io.balsa.client.admin.Promotion,java.time.Duration)
meth public java.util.concurrent.CompletableFuture<io.balsa.client.admin.Membership> changeMembership(java.util.List<io.balsa.client.admin.MemberAddress>,io.balsa.client.admin.OtherMembers)
meth public java.util.concurrent.CompletableFuture<io.balsa.client.admin.Membership> init(io.balsa.client.Endpoint,java.util.List<io.balsa.client.admin.MemberAddress>)
meth public java.util.concurrent.CompletableFuture<io.balsa.client.admin.Membership> move(java.util.List<io.balsa.client.admin.MemberAddress>)
meth public java.util.concurrent.CompletableFuture<io.balsa.client.admin.Membership> promote(java.util.List<java.lang.Long>)
meth public java.util.concurrent.CompletableFuture<io.balsa.client.admin.Membership> remove(java.util.List<java.lang.Long>)
meth public java.util.concurrent.CompletableFuture<io.balsa.client.admin.Membership> removeWhenSafe(java.util.List<java.lang.Long>)
meth public java.util.concurrent.CompletableFuture<io.balsa.client.admin.TransferResult> transfer()
meth public java.util.concurrent.CompletableFuture<io.balsa.client.admin.TransferResult> transfer(long)
meth public java.util.concurrent.CompletableFuture<java.util.List<io.balsa.client.admin.TimeMark>> revisionTimes(io.balsa.client.Endpoint)
meth public static io.balsa.client.admin.AsyncAdmin of(io.balsa.client.BalsaClient)
supr java.lang.Object

CLSS public final io.balsa.client.admin.AsyncMaintenance
meth public io.balsa.client.admin.AsyncMaintenance withTimeout(java.time.Duration)
meth public java.util.concurrent.CompletableFuture<io.balsa.client.admin.EtcdStatus> status(io.balsa.client.Endpoint)
meth public java.util.concurrent.CompletableFuture<java.lang.Long> clusterId()
meth public java.util.concurrent.CompletableFuture<java.lang.Void> disarm(io.balsa.client.admin.Alarm)
meth public java.util.concurrent.CompletableFuture<java.util.List<io.balsa.client.admin.Alarm>> alarms()
meth public java.util.concurrent.CompletableFuture<java.util.List<io.balsa.client.admin.EtcdMember>> members()
meth public static io.balsa.client.admin.AsyncMaintenance of(io.balsa.client.BalsaClient)
supr java.lang.Object

CLSS public final io.balsa.client.admin.ClusterHealth
cons public init(io.balsa.client.admin.ClusterHealth$Status,int,java.util.List<io.balsa.client.admin.ClusterHealth$Problem>,long,long,long,long,long,java.util.Optional<io.balsa.client.admin.ClusterHealth$Backup>)
innr public final static !enum Status
innr public final static Backup
innr public final static Problem
meth public boolean isFromLeader()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int failuresTolerated()
meth public io.balsa.client.admin.ClusterHealth$Status status()
meth public java.util.List<io.balsa.client.admin.ClusterHealth$Problem> problems()
meth public java.util.Optional<io.balsa.client.admin.ClusterHealth$Backup> backup()
meth public long computedBy()
meth public long leader()
meth public long quotaBytes()
meth public long quotaUsedBytes()
meth public long term()
supr java.lang.Record

CLSS public final static io.balsa.client.admin.ClusterHealth$Backup
 outer io.balsa.client.admin.ClusterHealth
cons public init(long,java.time.Duration,java.time.Instant,java.lang.String)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String timeline()
meth public java.time.Duration age()
meth public java.time.Instant checked()
meth public long revision()
supr java.lang.Record

CLSS public final static io.balsa.client.admin.ClusterHealth$Problem
 outer io.balsa.client.admin.ClusterHealth
cons public init(java.lang.String,long,java.lang.String,java.lang.String)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String description()
meth public java.lang.String kind()
meth public java.lang.String remedy()
meth public long member()
supr java.lang.Record

CLSS public final static !enum io.balsa.client.admin.ClusterHealth$Status
 outer io.balsa.client.admin.ClusterHealth
fld public final static io.balsa.client.admin.ClusterHealth$Status DEGRADED
fld public final static io.balsa.client.admin.ClusterHealth$Status HEALTHY
fld public final static io.balsa.client.admin.ClusterHealth$Status UNAVAILABLE
fld public final static io.balsa.client.admin.ClusterHealth$Status UNKNOWN
meth public static io.balsa.client.admin.ClusterHealth$Status valueOf(java.lang.String)
meth public static io.balsa.client.admin.ClusterHealth$Status[] values()
supr java.lang.Enum<io.balsa.client.admin.ClusterHealth$Status>

CLSS public final io.balsa.client.admin.EntryId
cons public init(long,long)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public long index()
meth public long term()
supr java.lang.Record

CLSS public final io.balsa.client.admin.EtcdMember
cons public init(long,java.lang.String,java.util.List<java.lang.String>,java.util.List<java.lang.String>,boolean)
meth public boolean isLearner()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String name()
meth public java.util.List<java.lang.String> clientUrls()
meth public java.util.List<java.lang.String> peerUrls()
meth public long id()
supr java.lang.Record

CLSS public final io.balsa.client.admin.EtcdStatus
cons public init(long,java.lang.String,boolean,long,long,long,long,long,long,long,long,java.util.List<java.lang.String>)
meth public boolean isLearner()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String version()
meth public java.util.List<java.lang.String> errors()
meth public long appliedIndex()
meth public long commitIndex()
meth public long leader()
meth public long member()
meth public long quotaBytes()
meth public long revision()
meth public long sizeBytes()
meth public long term()
meth public long usedBytes()
supr java.lang.Record

CLSS public final io.balsa.client.admin.Follower
cons public init(long,io.balsa.client.admin.Follower$Phase,java.util.Optional<java.time.Duration>)
innr public final static !enum Phase
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public io.balsa.client.admin.Follower$Phase phase()
meth public java.util.Optional<java.time.Duration> lastContact()
meth public long matchedIndex()
supr java.lang.Record

CLSS public final static !enum io.balsa.client.admin.Follower$Phase
 outer io.balsa.client.admin.Follower
fld public final static io.balsa.client.admin.Follower$Phase ISOLATED
fld public final static io.balsa.client.admin.Follower$Phase PROBING
fld public final static io.balsa.client.admin.Follower$Phase REPLICATING
fld public final static io.balsa.client.admin.Follower$Phase SNAPSHOT
fld public final static io.balsa.client.admin.Follower$Phase UNKNOWN
meth public static io.balsa.client.admin.Follower$Phase valueOf(java.lang.String)
meth public static io.balsa.client.admin.Follower$Phase[] values()
supr java.lang.Enum<io.balsa.client.admin.Follower$Phase>

CLSS public final io.balsa.client.admin.Maintenance
cons public init(io.balsa.client.admin.AsyncMaintenance)
meth public io.balsa.client.admin.EtcdStatus status(io.balsa.client.Endpoint)
meth public io.balsa.client.admin.Maintenance withTimeout(java.time.Duration)
meth public java.util.List<io.balsa.client.admin.Alarm> alarms()
meth public java.util.List<io.balsa.client.admin.EtcdMember> members()
meth public long clusterId()
meth public void disarm(io.balsa.client.admin.Alarm)
supr java.lang.Object

CLSS public final io.balsa.client.admin.Member
cons public init(io.balsa.client.admin.MemberAddress,boolean,boolean,boolean,java.util.Optional<io.balsa.client.admin.Follower>)
meth public boolean isLearner()
meth public boolean isPromotable()
meth public boolean isVoter()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public io.balsa.client.admin.MemberAddress address()
meth public java.util.Optional<io.balsa.client.admin.Follower> follower()
meth public long id()
supr java.lang.Record

CLSS public final io.balsa.client.admin.MemberAddress
cons public init(long,java.lang.String,java.lang.String,java.lang.String)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String clientAddress()
meth public java.lang.String name()
meth public java.lang.String peerAddress()
meth public long id()
meth public static io.balsa.client.admin.MemberAddress of(long)
meth public static io.balsa.client.admin.MemberAddress of(long,java.lang.String)
supr java.lang.Record

CLSS public final io.balsa.client.admin.MemberStatus
cons public init(io.balsa.client.admin.MemberAddress,java.lang.String,io.balsa.client.admin.MemberStatus$Role,long,java.util.Optional<io.balsa.client.admin.MemberAddress>,boolean,io.balsa.client.admin.EntryId,long,long,io.balsa.client.admin.EntryId,io.balsa.client.admin.EntryId,io.balsa.client.admin.Membership,java.lang.String,io.balsa.client.admin.MemberStatus$DiskState)
innr public final static !enum DiskState
innr public final static !enum Role
meth public boolean hasLeader()
meth public boolean isReady()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public io.balsa.client.admin.EntryId lastEntry()
meth public io.balsa.client.admin.EntryId purged()
meth public io.balsa.client.admin.EntryId snapshot()
meth public io.balsa.client.admin.MemberAddress self()
meth public io.balsa.client.admin.MemberStatus$DiskState disk()
meth public io.balsa.client.admin.MemberStatus$Role role()
meth public io.balsa.client.admin.Membership membership()
meth public java.lang.String cluster()
meth public java.lang.String version()
meth public java.util.Optional<io.balsa.client.admin.MemberAddress> leader()
meth public long appliedIndex()
meth public long commitIndex()
meth public long leaderId()
meth public long term()
supr java.lang.Record

CLSS public final static !enum io.balsa.client.admin.MemberStatus$DiskState
 outer io.balsa.client.admin.MemberStatus
fld public final static io.balsa.client.admin.MemberStatus$DiskState FULL
fld public final static io.balsa.client.admin.MemberStatus$DiskState STALLED
fld public final static io.balsa.client.admin.MemberStatus$DiskState UNKNOWN
fld public final static io.balsa.client.admin.MemberStatus$DiskState WRITABLE
meth public static io.balsa.client.admin.MemberStatus$DiskState valueOf(java.lang.String)
meth public static io.balsa.client.admin.MemberStatus$DiskState[] values()
supr java.lang.Enum<io.balsa.client.admin.MemberStatus$DiskState>

CLSS public final static !enum io.balsa.client.admin.MemberStatus$Role
 outer io.balsa.client.admin.MemberStatus
fld public final static io.balsa.client.admin.MemberStatus$Role CANDIDATE
fld public final static io.balsa.client.admin.MemberStatus$Role FOLLOWER
fld public final static io.balsa.client.admin.MemberStatus$Role LEADER
fld public final static io.balsa.client.admin.MemberStatus$Role LEARNER
fld public final static io.balsa.client.admin.MemberStatus$Role NOT_A_MEMBER
fld public final static io.balsa.client.admin.MemberStatus$Role PRE_CANDIDATE
fld public final static io.balsa.client.admin.MemberStatus$Role REMOVED
fld public final static io.balsa.client.admin.MemberStatus$Role UNKNOWN
meth public static io.balsa.client.admin.MemberStatus$Role valueOf(java.lang.String)
meth public static io.balsa.client.admin.MemberStatus$Role[] values()
supr java.lang.Enum<io.balsa.client.admin.MemberStatus$Role>

CLSS public final io.balsa.client.admin.Membership
cons public init(io.balsa.client.admin.EntryId,java.util.List<io.balsa.client.admin.Member>,boolean,boolean,java.util.List<java.lang.Long>)
meth public boolean isCommitted()
meth public boolean isJoint()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public io.balsa.client.admin.EntryId entry()
meth public java.util.List<io.balsa.client.admin.Member> members()
meth public java.util.List<java.lang.Long> retired()
supr java.lang.Record

CLSS public final !enum io.balsa.client.admin.OtherMembers
fld public final static io.balsa.client.admin.OtherMembers KEEP_AS_LEARNERS
fld public final static io.balsa.client.admin.OtherMembers REMOVE
meth public static io.balsa.client.admin.OtherMembers valueOf(java.lang.String)
meth public static io.balsa.client.admin.OtherMembers[] values()
supr java.lang.Enum<io.balsa.client.admin.OtherMembers>

CLSS public final !enum io.balsa.client.admin.Promotion
fld public final static io.balsa.client.admin.Promotion AUTOMATIC
fld public final static io.balsa.client.admin.Promotion MANUAL
meth public static io.balsa.client.admin.Promotion valueOf(java.lang.String)
meth public static io.balsa.client.admin.Promotion[] values()
supr java.lang.Enum<io.balsa.client.admin.Promotion>

CLSS public final io.balsa.client.admin.SnapshotDownload
meth public java.util.concurrent.CompletableFuture<java.lang.Void> end()
meth public long bytes()
meth public long receivedBytes()
supr java.lang.Object

CLSS public final io.balsa.client.admin.StatusWatch
intf java.lang.AutoCloseable
meth public java.util.concurrent.CompletableFuture<java.lang.Void> end()
meth public void close()
supr java.lang.Object

CLSS public final io.balsa.client.admin.TimeMark
cons public init(long,java.time.Instant,java.time.Instant)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.time.Instant after()
meth public java.time.Instant until()
meth public long revision()
supr java.lang.Record

CLSS public final io.balsa.client.admin.TransferResult
cons public init(java.util.Optional<io.balsa.client.admin.MemberAddress>,long)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.util.Optional<io.balsa.client.admin.MemberAddress> leader()
meth public long term()
supr java.lang.Record

CLSS abstract interface io.balsa.client.admin.package-info

CLSS abstract interface io.balsa.client.package-info

CLSS public final io.balsa.client.recipes.CachedPrefix
innr public final static State
intf io.balsa.client.recipes.LiveView<io.balsa.client.recipes.CachedPrefix$State>
meth public boolean await(long,java.time.Duration)
meth public boolean isCurrent()
meth public boolean refresh(java.time.Duration)
meth public io.balsa.client.Listenable<java.lang.Boolean> freshness()
meth public io.balsa.client.Subscription onChange(java.util.function.Consumer<? super io.balsa.client.recipes.CachedPrefix$State>,java.util.concurrent.Executor)
meth public io.balsa.client.recipes.CachedPrefix$State state()
meth public java.util.Optional<io.balsa.client.KeyValue> get(io.balsa.client.Bytes)
meth public java.util.Optional<io.balsa.client.KeyValue> get(java.lang.String)
meth public java.util.concurrent.CompletableFuture<java.lang.Void> awaitAsync(long)
meth public java.util.concurrent.CompletableFuture<java.lang.Void> end()
meth public long revision()
meth public void close()
supr java.lang.Object

CLSS public final static io.balsa.client.recipes.CachedPrefix$State
 outer io.balsa.client.recipes.CachedPrefix
cons public init(long,java.util.SortedMap<io.balsa.client.Bytes,io.balsa.client.KeyValue>)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.util.SortedMap<io.balsa.client.Bytes,io.balsa.client.KeyValue> keyValues()
meth public long revision()
supr java.lang.Record

CLSS public final io.balsa.client.recipes.Candidacy
intf java.lang.AutoCloseable
meth public boolean isLeading()
meth public void close()
supr java.lang.Object

CLSS public final io.balsa.client.recipes.Configuration<%0 extends java.lang.Object>
intf io.balsa.client.recipes.LiveView<{io.balsa.client.recipes.Configuration%0}>
meth public boolean isCurrent()
meth public io.balsa.client.Listenable<java.lang.Boolean> freshness()
meth public io.balsa.client.Subscription onChange(java.util.function.Consumer<? super {io.balsa.client.recipes.Configuration%0}>,java.util.concurrent.Executor)
meth public java.util.Optional<java.lang.RuntimeException> error()
meth public void close()
meth public {io.balsa.client.recipes.Configuration%0} current()
supr java.lang.Object

CLSS public final io.balsa.client.recipes.ConfigurationValues
cons public init(java.util.Map<java.lang.String,java.lang.String>,long)
meth public <%0 extends java.lang.Object> {%%0} read(java.lang.String,java.lang.String,java.util.function.Function<java.lang.String,{%%0}>,{%%0})
meth public boolean flag(java.lang.String,boolean)
meth public double decimal(java.lang.String,double)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String required(java.lang.String)
meth public java.lang.String text(java.lang.String,java.lang.String)
meth public java.time.Duration duration(java.lang.String,java.time.Duration)
meth public java.util.Map<java.lang.String,java.lang.String> values()
meth public java.util.Optional<java.lang.String> find(java.lang.String)
meth public long number(java.lang.String,long)
meth public long revision()
supr java.lang.Record

CLSS public final io.balsa.client.recipes.DistributedBarrier
meth public boolean await(java.time.Duration)
meth public java.util.concurrent.CompletableFuture<java.lang.Void> awaitAsync()
meth public java.util.concurrent.CompletableFuture<java.lang.Void> releaseAsync()
meth public java.util.concurrent.CompletableFuture<java.lang.Void> setAsync()
meth public void release()
meth public void set()
supr java.lang.Object

CLSS public final io.balsa.client.recipes.DistributedCounter
meth public boolean compareAndSet(long,long)
meth public java.util.concurrent.CompletableFuture<java.lang.Long> addAsync(long)
meth public long add(long)
meth public long get()
supr java.lang.Object

CLSS public final io.balsa.client.recipes.DistributedLock
meth public io.balsa.client.recipes.HeldLock acquire()
meth public java.util.Optional<io.balsa.client.recipes.HeldLock> tryAcquire(java.time.Duration)
meth public java.util.concurrent.CompletableFuture<io.balsa.client.recipes.HeldLock> acquireAsync()
meth public java.util.concurrent.CompletableFuture<java.util.Optional<io.balsa.client.recipes.HeldLock>> tryAcquireAsync(java.time.Duration)
meth public java.util.concurrent.locks.Lock asJavaLock()
supr java.lang.Object

CLSS public final io.balsa.client.recipes.DistributedSemaphore
meth public io.balsa.client.recipes.HeldLock acquire()
meth public java.util.Optional<io.balsa.client.recipes.HeldLock> tryAcquire(java.time.Duration)
meth public java.util.concurrent.CompletableFuture<io.balsa.client.recipes.HeldLock> acquireAsync()
supr java.lang.Object

CLSS public final io.balsa.client.recipes.Election
meth public boolean proclaim(io.balsa.client.recipes.HeldLock,java.lang.String)
meth public io.balsa.client.recipes.Candidacy run(java.lang.String,java.util.function.Consumer<io.balsa.client.recipes.HeldLock>)
meth public io.balsa.client.recipes.HeldLock campaign(java.lang.String)
meth public io.balsa.client.recipes.ObservedLeader observe()
meth public java.util.Optional<io.balsa.client.KeyValue> leader()
meth public java.util.concurrent.CompletableFuture<io.balsa.client.recipes.HeldLock> campaignAsync(java.lang.String)
meth public java.util.concurrent.CompletableFuture<io.balsa.client.recipes.ObservedLeader> observeAsync()
supr java.lang.Object

CLSS public final io.balsa.client.recipes.FencedFile
cons public init(java.nio.file.Path)
meth public void write(io.balsa.client.recipes.HeldLock,byte[]) throws java.io.IOException
meth public void write(long,byte[]) throws java.io.IOException
supr java.lang.Object

CLSS public final io.balsa.client.recipes.FencedTable
cons public init(java.lang.String)
meth public void check(java.sql.Connection,java.lang.String,io.balsa.client.recipes.HeldLock) throws java.sql.SQLException
meth public void check(java.sql.Connection,java.lang.String,long) throws java.sql.SQLException
supr java.lang.Object

CLSS public final io.balsa.client.recipes.HeldLock
intf io.balsa.client.Listenable<io.balsa.client.LeaseState>
intf java.lang.AutoCloseable
meth public io.balsa.client.Bytes key()
meth public io.balsa.client.Condition stillHeld()
meth public io.balsa.client.LeaseState state()
meth public io.balsa.client.Subscription onChange(java.util.function.Consumer<? super io.balsa.client.LeaseState>,java.util.concurrent.Executor)
meth public java.time.Duration ttl()
meth public java.util.concurrent.CompletableFuture<java.lang.Void> end()
meth public java.util.concurrent.CompletableFuture<java.lang.Void> release()
meth public long fencingToken()
meth public void close()
supr java.lang.Object

CLSS public abstract interface io.balsa.client.recipes.LiveView<%0 extends java.lang.Object>
fld public final static java.time.Duration LAG_MAX
intf io.balsa.client.Listenable<{io.balsa.client.recipes.LiveView%0}>
intf java.lang.AutoCloseable
meth public abstract boolean isCurrent()
meth public abstract io.balsa.client.Listenable<java.lang.Boolean> freshness()
meth public abstract void close()

CLSS public final io.balsa.client.recipes.ObservedLeader
intf io.balsa.client.recipes.LiveView<java.util.Optional<io.balsa.client.KeyValue>>
meth public boolean isCurrent()
meth public io.balsa.client.Listenable<java.lang.Boolean> freshness()
meth public io.balsa.client.Subscription onChange(java.util.function.Consumer<? super java.util.Optional<io.balsa.client.KeyValue>>,java.util.concurrent.Executor)
meth public java.util.Optional<io.balsa.client.KeyValue> current()
meth public void close()
supr java.lang.Object

CLSS public final io.balsa.client.recipes.Recipes
meth public !varargs io.balsa.client.recipes.DistributedLock locks(java.lang.String[])
meth public <%0 extends java.lang.Object> io.balsa.client.recipes.Configuration<{%%0}> configuration(java.lang.String,java.util.function.Function<io.balsa.client.recipes.ConfigurationValues,{%%0}>)
meth public <%0 extends java.lang.Object> java.util.concurrent.CompletableFuture<io.balsa.client.recipes.Configuration<{%%0}>> configurationAsync(java.lang.String,java.util.function.Function<io.balsa.client.recipes.ConfigurationValues,{%%0}>)
meth public io.balsa.client.recipes.CachedPrefix cache(java.lang.String)
meth public io.balsa.client.recipes.DistributedBarrier barrier(java.lang.String)
meth public io.balsa.client.recipes.DistributedCounter counter(java.lang.String)
meth public io.balsa.client.recipes.DistributedLock lock(java.lang.String)
meth public io.balsa.client.recipes.DistributedLock readLock(java.lang.String)
meth public io.balsa.client.recipes.DistributedLock writeLock(java.lang.String)
meth public io.balsa.client.recipes.DistributedSemaphore semaphore(java.lang.String,int)
meth public io.balsa.client.recipes.Election election(java.lang.String)
meth public io.balsa.client.recipes.Recipes withTtl(java.time.Duration)
meth public io.balsa.client.recipes.ServiceRegistry registry(java.lang.String)
meth public java.util.concurrent.CompletableFuture<io.balsa.client.recipes.CachedPrefix> cacheAsync(java.lang.String)
meth public static io.balsa.client.recipes.Recipes of(io.balsa.client.BalsaClient)
supr java.lang.Object

CLSS public final io.balsa.client.recipes.Registration
intf io.balsa.client.Listenable<java.lang.Boolean>
intf java.lang.AutoCloseable
meth public boolean isRegistered()
meth public io.balsa.client.Subscription onChange(java.util.function.Consumer<? super java.lang.Boolean>,java.util.concurrent.Executor)
meth public io.balsa.client.recipes.ServiceInstance instance()
meth public void close()
supr java.lang.Object

CLSS public final io.balsa.client.recipes.ServiceInstance
cons public init(java.lang.String,java.lang.String,java.lang.String,java.util.Map<java.lang.String,java.lang.String>)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String address()
meth public java.lang.String id()
meth public java.lang.String service()
meth public java.util.Map<java.lang.String,java.lang.String> metadata()
supr java.lang.Record

CLSS public final io.balsa.client.recipes.ServiceInstances
intf io.balsa.client.recipes.LiveView<java.util.List<io.balsa.client.recipes.ServiceInstance>>
meth public boolean isCurrent()
meth public io.balsa.client.Listenable<java.lang.Boolean> freshness()
meth public io.balsa.client.Subscription onChange(java.util.function.Consumer<? super java.util.List<io.balsa.client.recipes.ServiceInstance>>,java.util.concurrent.Executor)
meth public java.util.List<io.balsa.client.recipes.ServiceInstance> all()
meth public java.util.Optional<io.balsa.client.recipes.ServiceInstance> next()
meth public void close()
supr java.lang.Object

CLSS public final io.balsa.client.recipes.ServiceRegistry
fld public final static int METADATA_CHARACTERS_MAX = 4096
meth public io.balsa.client.recipes.Registration register(java.lang.String,java.lang.String)
meth public io.balsa.client.recipes.Registration register(java.lang.String,java.lang.String,java.util.Map<java.lang.String,java.lang.String>,java.util.function.BooleanSupplier)
meth public io.balsa.client.recipes.Registration register(java.lang.String,java.lang.String,java.util.function.BooleanSupplier)
meth public io.balsa.client.recipes.ServiceInstances discover(java.lang.String)
meth public java.util.concurrent.CompletableFuture<io.balsa.client.recipes.Registration> registerAsync(java.lang.String,java.lang.String,java.util.Map<java.lang.String,java.lang.String>,java.util.function.BooleanSupplier)
meth public java.util.concurrent.CompletableFuture<io.balsa.client.recipes.ServiceInstances> discoverAsync(java.lang.String)
supr java.lang.Object

CLSS public final io.balsa.client.recipes.StaleTokenException
cons public init(java.lang.String)
meth public static void check(long,long,java.lang.String)
supr java.lang.RuntimeException

CLSS abstract interface io.balsa.client.recipes.package-info

CLSS public final io.balsa.client.users.AsyncUsers
meth public io.balsa.client.users.AsyncUsers withTimeout(java.time.Duration)
meth public java.util.concurrent.CompletableFuture<java.lang.Boolean> isEnabled()
meth public java.util.concurrent.CompletableFuture<java.lang.Void> add(io.balsa.client.ClientOptions$Login)
meth public java.util.concurrent.CompletableFuture<java.lang.Void> addRole(java.lang.String)
meth public java.util.concurrent.CompletableFuture<java.lang.Void> addWithoutPassword(java.lang.String)
meth public java.util.concurrent.CompletableFuture<java.lang.Void> changePassword(io.balsa.client.ClientOptions$Login)
meth public java.util.concurrent.CompletableFuture<java.lang.Void> delete(java.lang.String)
meth public java.util.concurrent.CompletableFuture<java.lang.Void> deleteRole(java.lang.String)
meth public java.util.concurrent.CompletableFuture<java.lang.Void> disable()
meth public java.util.concurrent.CompletableFuture<java.lang.Void> enable()
meth public java.util.concurrent.CompletableFuture<java.lang.Void> grant(java.lang.String,io.balsa.client.users.Permission$Type,io.balsa.client.KeyRange)
meth public java.util.concurrent.CompletableFuture<java.lang.Void> grantRole(java.lang.String,java.lang.String)
meth public java.util.concurrent.CompletableFuture<java.lang.Void> revoke(java.lang.String,io.balsa.client.KeyRange)
meth public java.util.concurrent.CompletableFuture<java.lang.Void> revokeRole(java.lang.String,java.lang.String)
meth public java.util.concurrent.CompletableFuture<java.lang.Void> rotateTokenKey()
meth public java.util.concurrent.CompletableFuture<java.util.List<io.balsa.client.users.Permission>> permissionsOf(java.lang.String)
meth public java.util.concurrent.CompletableFuture<java.util.List<java.lang.String>> list()
meth public java.util.concurrent.CompletableFuture<java.util.List<java.lang.String>> roles()
meth public java.util.concurrent.CompletableFuture<java.util.List<java.lang.String>> rolesOf(java.lang.String)
meth public static io.balsa.client.users.AsyncUsers of(io.balsa.client.BalsaClient)
supr java.lang.Object

CLSS public final io.balsa.client.users.Permission
cons public init(io.balsa.client.users.Permission$Type,io.balsa.client.KeyRange)
innr public final static !enum Type
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public io.balsa.client.KeyRange keys()
meth public io.balsa.client.users.Permission$Type type()
supr java.lang.Record

CLSS public final static !enum io.balsa.client.users.Permission$Type
 outer io.balsa.client.users.Permission
fld public final static io.balsa.client.users.Permission$Type READ
fld public final static io.balsa.client.users.Permission$Type READWRITE
fld public final static io.balsa.client.users.Permission$Type WRITE
meth public static io.balsa.client.users.Permission$Type valueOf(java.lang.String)
meth public static io.balsa.client.users.Permission$Type[] values()
supr java.lang.Enum<io.balsa.client.users.Permission$Type>

CLSS public final io.balsa.client.users.Users
cons public init(io.balsa.client.users.AsyncUsers)
meth public boolean isEnabled()
meth public io.balsa.client.users.Users withTimeout(java.time.Duration)
meth public java.util.List<io.balsa.client.users.Permission> permissionsOf(java.lang.String)
meth public java.util.List<java.lang.String> list()
meth public java.util.List<java.lang.String> roles()
meth public java.util.List<java.lang.String> rolesOf(java.lang.String)
meth public void add(io.balsa.client.ClientOptions$Login)
meth public void addRole(java.lang.String)
meth public void addWithoutPassword(java.lang.String)
meth public void changePassword(io.balsa.client.ClientOptions$Login)
meth public void delete(java.lang.String)
meth public void deleteRole(java.lang.String)
meth public void disable()
meth public void enable()
meth public void grant(java.lang.String,io.balsa.client.users.Permission$Type,io.balsa.client.KeyRange)
meth public void grantRole(java.lang.String,java.lang.String)
meth public void revoke(java.lang.String,io.balsa.client.KeyRange)
meth public void revokeRole(java.lang.String,java.lang.String)
meth public void rotateTokenKey()
supr java.lang.Object

CLSS abstract interface io.balsa.client.users.package-info

CLSS public final io.balsa.embedded.EmbeddedMember
fld public final static io.balsa.client.Endpoint SELF
intf java.lang.AutoCloseable
meth public io.balsa.client.BalsaClient client()
meth public io.balsa.client.BalsaClient newClient(java.util.function.UnaryOperator<io.balsa.client.ClientOptions>)
meth public java.util.Optional<java.lang.String> endpoint()
meth public java.util.concurrent.CompletableFuture<java.lang.Void> termination()
meth public static io.balsa.embedded.EmbeddedMember start(io.balsa.embedded.MemberOptions) throws java.io.IOException
meth public static io.balsa.embedded.EmbeddedMember start(java.nio.file.Path) throws java.io.IOException
meth public void close()
supr java.lang.Object

CLSS public final io.balsa.embedded.MemberOptions
meth public io.balsa.embedded.MemberOptions with(java.lang.String,java.lang.String)
meth public io.balsa.embedded.MemberOptions withClientPort(java.lang.String)
meth public static io.balsa.embedded.MemberOptions ofCluster(java.nio.file.Path,long,java.util.Map<java.lang.Long,java.lang.String>)
meth public static io.balsa.embedded.MemberOptions standalone(java.nio.file.Path)
supr java.lang.Object

CLSS abstract interface io.balsa.embedded.package-info

CLSS public final io.balsa.junit.BalsaCluster
intf org.junit.jupiter.api.extension.AfterAllCallback
intf org.junit.jupiter.api.extension.AfterEachCallback
intf org.junit.jupiter.api.extension.BeforeAllCallback
intf org.junit.jupiter.api.extension.BeforeEachCallback
meth public !varargs void partition(io.balsa.junit.BalsaMember[])
meth public io.balsa.client.BalsaClient client()
meth public io.balsa.junit.BalsaMember leader()
meth public java.lang.String[] endpoints()
meth public java.util.List<io.balsa.junit.BalsaMember> members()
meth public static io.balsa.junit.BalsaCluster ofOne()
meth public static io.balsa.junit.BalsaCluster ofThree()
meth public void afterAll(org.junit.jupiter.api.extension.ExtensionContext) throws java.lang.Exception
meth public void afterEach(org.junit.jupiter.api.extension.ExtensionContext) throws java.lang.Exception
meth public void beforeAll(org.junit.jupiter.api.extension.ExtensionContext) throws java.lang.Exception
meth public void beforeEach(org.junit.jupiter.api.extension.ExtensionContext) throws java.lang.Exception
meth public void expire(long)
meth public void reconnect()
supr java.lang.Object

CLSS public final io.balsa.junit.BalsaMember
meth public boolean isLeading()
meth public boolean isRunning()
meth public int id()
meth public java.lang.String endpoint()
meth public java.lang.String toString()
meth public void disconnectClients()
meth public void freeze()
meth public void heal()
meth public void pause()
meth public void start()
meth public void stop()
supr java.lang.Object

CLSS abstract interface io.balsa.junit.package-info

CLSS public final io.balsa.micrometer.ClientMeters
cons public init(io.micrometer.core.instrument.MeterRegistry)
intf io.balsa.client.ClientOptions$CallObserver
meth public void monitor(java.lang.String,io.balsa.client.recipes.LiveView<?>)
meth public void onEnd(io.balsa.client.ClientOptions$Attempt)
supr java.lang.Object

CLSS abstract interface io.balsa.micrometer.package-info

CLSS public final io.balsa.raft.Applied<%0 extends java.lang.Object>
cons public init(io.balsa.raft.model.EntryId,{io.balsa.raft.Applied%0})
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public io.balsa.raft.model.EntryId id()
meth public {io.balsa.raft.Applied%0} result()
supr java.lang.Record

CLSS public abstract interface io.balsa.raft.Await
meth public abstract java.util.concurrent.CompletableFuture<io.balsa.raft.RaftState> applied(long,java.time.Duration)
meth public abstract java.util.concurrent.CompletableFuture<io.balsa.raft.RaftState> committed(long,java.time.Duration)
meth public abstract java.util.concurrent.CompletableFuture<io.balsa.raft.RaftState> leader(io.balsa.raft.model.MemberId,java.time.Duration)
meth public abstract java.util.concurrent.CompletableFuture<io.balsa.raft.RaftState> leader(java.time.Duration)
meth public abstract java.util.concurrent.CompletableFuture<io.balsa.raft.RaftState> log(long,java.time.Duration)
meth public abstract java.util.concurrent.CompletableFuture<io.balsa.raft.RaftState> membership(io.balsa.raft.model.Membership,java.time.Duration)
meth public abstract java.util.concurrent.CompletableFuture<io.balsa.raft.RaftState> purged(long,java.time.Duration)
meth public abstract java.util.concurrent.CompletableFuture<io.balsa.raft.RaftState> recovered(java.time.Duration)
meth public abstract java.util.concurrent.CompletableFuture<io.balsa.raft.RaftState> role(java.lang.Class<? extends io.balsa.raft.model.Role>,java.time.Duration)
meth public abstract java.util.concurrent.CompletableFuture<io.balsa.raft.RaftState> snapshot(long,java.time.Duration)
meth public abstract java.util.concurrent.CompletableFuture<io.balsa.raft.RaftState> until(java.lang.String,java.util.function.Predicate<io.balsa.raft.RaftState>,java.time.Duration)
meth public abstract java.util.concurrent.CompletableFuture<io.balsa.raft.RaftState> voters(java.util.SortedSet<io.balsa.raft.model.MemberId>,java.time.Duration)

CLSS public abstract interface io.balsa.raft.Batching<%0 extends java.lang.Object>
innr public final static Command
intf io.balsa.raft.StateMachine<{io.balsa.raft.Batching%0}>
meth public abstract java.util.List<{io.balsa.raft.Batching%0}> applyAll(java.util.List<io.balsa.raft.Batching$Command>) throws java.lang.Exception
meth public {io.balsa.raft.Batching%0} apply(io.balsa.raft.model.EntryId,java.nio.ByteBuffer) throws java.lang.Exception

CLSS public final static io.balsa.raft.Batching$Command
 outer io.balsa.raft.Batching
cons public init(io.balsa.raft.model.EntryId,java.nio.ByteBuffer)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public io.balsa.raft.model.EntryId id()
meth public java.nio.ByteBuffer bytes()
supr java.lang.Record

CLSS public abstract interface io.balsa.raft.Checkpointing
intf io.balsa.raft.OnDisk
meth public abstract void checkpoint(java.nio.file.Path) throws java.lang.Exception
meth public abstract void close() throws java.lang.Exception
meth public abstract void open(java.nio.file.Path) throws java.lang.Exception
meth public boolean isImmutable(java.lang.String)

CLSS public final !enum io.balsa.raft.Consistency
fld public final static io.balsa.raft.Consistency LEASE
fld public final static io.balsa.raft.Consistency LINEARIZABLE
fld public final static io.balsa.raft.Consistency LOCAL
meth public static io.balsa.raft.Consistency valueOf(java.lang.String)
meth public static io.balsa.raft.Consistency[] values()
supr java.lang.Enum<io.balsa.raft.Consistency>

CLSS public abstract interface io.balsa.raft.Digesting
meth public abstract io.balsa.raft.StateDigest stateDigest()

CLSS public abstract interface io.balsa.raft.Durable
innr public abstract interface static RunningAhead
intf io.balsa.raft.OnDisk
meth public abstract io.balsa.raft.model.EntryId applied() throws java.lang.Exception

CLSS public abstract interface static io.balsa.raft.Durable$RunningAhead
 outer io.balsa.raft.Durable
intf io.balsa.raft.Durable

CLSS public abstract interface io.balsa.raft.ExactlyOnce<%0 extends java.lang.Object>
intf io.balsa.raft.StateMachine<{io.balsa.raft.ExactlyOnce%0}>
meth public abstract byte[] encodeResult({io.balsa.raft.ExactlyOnce%0}) throws java.lang.Exception
meth public abstract {io.balsa.raft.ExactlyOnce%0} decodeResult(byte[]) throws java.lang.Exception
meth public long sessionBytesMax()

CLSS public abstract interface io.balsa.raft.GroupMembership
meth public abstract java.util.concurrent.CompletableFuture<io.balsa.raft.RaftState> awaitCaughtUp(io.balsa.raft.model.MemberId,long,java.time.Duration)
meth public abstract java.util.concurrent.CompletableFuture<io.balsa.raft.RaftState> bootstrap(io.balsa.raft.model.Membership)
meth public abstract java.util.concurrent.CompletableFuture<io.balsa.raft.RaftState> forceRecovery()
meth public abstract java.util.concurrent.CompletableFuture<io.balsa.raft.model.MembershipEntry> addLearner(io.balsa.raft.model.MemberId,java.lang.String,boolean)
meth public abstract java.util.concurrent.CompletableFuture<io.balsa.raft.model.MembershipEntry> change(io.balsa.raft.model.MembershipChange)
meth public abstract java.util.concurrent.CompletableFuture<io.balsa.raft.model.MembershipEntry> change(io.balsa.raft.model.MembershipChange,io.balsa.raft.model.EntryId)
meth public abstract java.util.concurrent.CompletableFuture<io.balsa.raft.model.MembershipEntry> move(io.balsa.raft.model.MemberId,java.lang.String)
meth public abstract java.util.concurrent.CompletableFuture<io.balsa.raft.model.MembershipEntry> remove(io.balsa.raft.model.MemberId)
meth public abstract java.util.concurrent.CompletableFuture<java.lang.Void> allowNextRevert(io.balsa.raft.model.MemberId,boolean)
meth public abstract java.util.concurrent.CompletableFuture<java.lang.Void> transferLeadership()
meth public abstract java.util.concurrent.CompletableFuture<java.lang.Void> transferLeadership(io.balsa.raft.model.MemberId)
meth public abstract java.util.concurrent.CompletableFuture<java.lang.Void> transferLeadershipIfLeader()
meth public abstract java.util.concurrent.CompletableFuture<java.lang.Void> vouchForThisMember()

CLSS public abstract io.balsa.raft.HostBuilder<%0 extends io.balsa.raft.HostBuilder<{io.balsa.raft.HostBuilder%0}>>
meth public !varargs {io.balsa.raft.HostBuilder%0} secret(java.lang.String[])
meth public {io.balsa.raft.HostBuilder%0} checkContracts()
meth public {io.balsa.raft.HostBuilder%0} cluster(java.lang.String)
meth public {io.balsa.raft.HostBuilder%0} commandBytesMax(int)
meth public {io.balsa.raft.HostBuilder%0} dataDirectory(java.nio.file.Path)
meth public {io.balsa.raft.HostBuilder%0} electionTimeout(java.time.Duration)
meth public {io.balsa.raft.HostBuilder%0} heartbeatInterval(java.time.Duration)
meth public {io.balsa.raft.HostBuilder%0} id(long)
meth public {io.balsa.raft.HostBuilder%0} leaseReads(double)
meth public {io.balsa.raft.HostBuilder%0} listen(java.lang.String)
meth public {io.balsa.raft.HostBuilder%0} mergeDeltasAfter(int,long,java.time.Duration)
meth public {io.balsa.raft.HostBuilder%0} priority(int)
meth public {io.balsa.raft.HostBuilder%0} protocol(io.balsa.raft.spi.Transport$Protocol)
meth public {io.balsa.raft.HostBuilder%0} requestTimeout(java.time.Duration)
meth public {io.balsa.raft.HostBuilder%0} retainLog(long,long)
meth public {io.balsa.raft.HostBuilder%0} snapshotAfter(long,long)
meth public {io.balsa.raft.HostBuilder%0} snapshotInterval(java.time.Duration)
meth public {io.balsa.raft.HostBuilder%0} tls(java.nio.file.Path,java.nio.file.Path,java.nio.file.Path)
meth public {io.balsa.raft.HostBuilder%0} transferBytesPerSecondMax(long)
meth public {io.balsa.raft.HostBuilder%0} transferChunkBytes(int)
meth public {io.balsa.raft.HostBuilder%0} transfersMax(int)
meth public {io.balsa.raft.HostBuilder%0} transport(io.balsa.raft.spi.Transport)
supr java.lang.Object

CLSS public final io.balsa.raft.HostStatus
cons public init(int,int,int,int,int,int,long,long,java.util.Map<io.balsa.raft.model.GroupId,java.lang.Throwable>,java.util.SortedSet<io.balsa.raft.model.MemberId>)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int groups()
meth public int leaderless()
meth public int leaders()
meth public int notApplying()
meth public int quiescent()
meth public int stopped()
meth public java.util.Map<io.balsa.raft.model.GroupId,java.lang.Throwable> failures()
meth public java.util.SortedSet<io.balsa.raft.model.MemberId> liveHosts()
meth public long logBytes()
meth public long memoryBytes()
supr java.lang.Record

CLSS public abstract interface io.balsa.raft.Incremental
innr public abstract interface static Merger
intf io.balsa.raft.Snapshotting
meth public abstract io.balsa.raft.Incremental$Merger merger()
meth public abstract io.balsa.raft.StateView delta() throws java.lang.Exception

CLSS public abstract interface static io.balsa.raft.Incremental$Merger
 outer io.balsa.raft.Incremental
 anno 0 java.lang.FunctionalInterface()
meth public abstract void merge(java.util.function.Supplier<java.io.InputStream>,java.io.OutputStream) throws java.io.IOException

CLSS public abstract interface io.balsa.raft.OnDisk
meth public boolean isStorageFault(java.lang.Throwable)

CLSS public abstract io.balsa.raft.RaftException
innr public final static ChangeRejected
innr public final static DiskFull
innr public final static NoLeader
innr public final static OutcomeUnknown
innr public final static Overloaded
innr public final static SessionExpired
innr public final static Stopped
innr public final static Superseded
innr public final static TermMismatch
innr public final static TimedOut
innr public final static TooLarge
meth public final boolean mayHaveBeenApplied()
supr java.lang.Exception

CLSS public final static io.balsa.raft.RaftException$ChangeRejected
 outer io.balsa.raft.RaftException
cons public init(io.balsa.raft.model.ChangeRejection,java.lang.String)
meth public io.balsa.raft.model.ChangeRejection reason()
supr io.balsa.raft.RaftException

CLSS public final static io.balsa.raft.RaftException$DiskFull
 outer io.balsa.raft.RaftException
cons public init(java.lang.String)
supr io.balsa.raft.RaftException

CLSS public final static io.balsa.raft.RaftException$NoLeader
 outer io.balsa.raft.RaftException
cons public init(java.lang.String)
supr io.balsa.raft.RaftException

CLSS public final static io.balsa.raft.RaftException$OutcomeUnknown
 outer io.balsa.raft.RaftException
cons public init(java.lang.String)
supr io.balsa.raft.RaftException

CLSS public final static io.balsa.raft.RaftException$Overloaded
 outer io.balsa.raft.RaftException
cons public init(java.lang.String,java.lang.String)
meth public java.lang.String limit()
supr io.balsa.raft.RaftException

CLSS public final static io.balsa.raft.RaftException$SessionExpired
 outer io.balsa.raft.RaftException
cons public init(java.lang.String)
supr io.balsa.raft.RaftException

CLSS public final static io.balsa.raft.RaftException$Stopped
 outer io.balsa.raft.RaftException
cons public init(java.lang.String,boolean)
supr io.balsa.raft.RaftException

CLSS public final static io.balsa.raft.RaftException$Superseded
 outer io.balsa.raft.RaftException
cons public init(java.lang.String)
supr io.balsa.raft.RaftException

CLSS public final static io.balsa.raft.RaftException$TermMismatch
 outer io.balsa.raft.RaftException
cons public init(java.lang.String)
supr io.balsa.raft.RaftException

CLSS public final static io.balsa.raft.RaftException$TimedOut
 outer io.balsa.raft.RaftException
cons public init(java.lang.String)
supr io.balsa.raft.RaftException

CLSS public final static io.balsa.raft.RaftException$TooLarge
 outer io.balsa.raft.RaftException
cons public init(java.lang.String)
supr io.balsa.raft.RaftException

CLSS public abstract interface io.balsa.raft.RaftHost<%0 extends java.lang.Object>
intf java.lang.AutoCloseable
meth public abstract io.balsa.raft.HostStatus status()
meth public abstract io.balsa.raft.Subscription listen(java.util.function.Consumer<io.balsa.raft.RaftState>)
meth public abstract java.util.List<io.balsa.raft.model.GroupId> groups()
meth public abstract java.util.Optional<io.balsa.raft.RaftNode<{io.balsa.raft.RaftHost%0}>> node(io.balsa.raft.model.GroupId)
meth public abstract java.util.concurrent.CompletableFuture<io.balsa.raft.RaftNode<{io.balsa.raft.RaftHost%0}>> create(io.balsa.raft.model.GroupId,java.util.Set<io.balsa.raft.model.MemberId>)
meth public abstract java.util.concurrent.CompletableFuture<io.balsa.raft.RaftNode<{io.balsa.raft.RaftHost%0}>> create(io.balsa.raft.model.GroupId,java.util.Set<io.balsa.raft.model.MemberId>,java.nio.file.Path)
meth public abstract java.util.concurrent.CompletableFuture<io.balsa.raft.RaftNode<{io.balsa.raft.RaftHost%0}>> start(io.balsa.raft.model.GroupId)
meth public abstract java.util.concurrent.CompletableFuture<java.lang.Void> addReplica(io.balsa.raft.model.GroupId,io.balsa.raft.model.MemberId)
meth public abstract java.util.concurrent.CompletableFuture<java.lang.Void> delete(io.balsa.raft.model.GroupId)
meth public abstract java.util.concurrent.CompletableFuture<java.lang.Void> drain()
meth public abstract java.util.concurrent.CompletableFuture<java.lang.Void> move(io.balsa.raft.model.GroupId,io.balsa.raft.model.MemberId,io.balsa.raft.model.MemberId)
meth public abstract java.util.concurrent.CompletableFuture<java.lang.Void> removeReplica(io.balsa.raft.model.GroupId,io.balsa.raft.model.MemberId)
meth public abstract java.util.concurrent.CompletableFuture<java.lang.Void> stop(io.balsa.raft.model.GroupId)
meth public abstract java.util.concurrent.CompletableFuture<java.lang.Void> termination()
meth public abstract void addHost(io.balsa.raft.model.MemberId,java.lang.String)
meth public abstract void close()
meth public abstract void removeHost(io.balsa.raft.model.MemberId)
meth public abstract void undrain()
meth public static <%0 extends java.lang.Object> io.balsa.raft.RaftHostBuilder<{%%0}> of(io.balsa.raft.StateMachines<{%%0}>)
meth public static io.balsa.raft.model.MemberId hostOf(io.balsa.raft.model.MemberId)

CLSS public final io.balsa.raft.RaftHostBuilder<%0 extends java.lang.Object>
meth public io.balsa.raft.RaftHost<{io.balsa.raft.RaftHostBuilder%0}> open() throws java.io.IOException
meth public io.balsa.raft.RaftHostBuilder<{io.balsa.raft.RaftHostBuilder%0}> applyThreads(int)
meth public io.balsa.raft.RaftHostBuilder<{io.balsa.raft.RaftHostBuilder%0}> balanceLeaders(boolean)
meth public io.balsa.raft.RaftHostBuilder<{io.balsa.raft.RaftHostBuilder%0}> groupsMax(int)
meth public io.balsa.raft.RaftHostBuilder<{io.balsa.raft.RaftHostBuilder%0}> hosts(java.lang.String)
meth public io.balsa.raft.RaftHostBuilder<{io.balsa.raft.RaftHostBuilder%0}> logBytesMax(long)
meth public io.balsa.raft.RaftHostBuilder<{io.balsa.raft.RaftHostBuilder%0}> memoryBytesMax(long)
supr io.balsa.raft.HostBuilder<io.balsa.raft.RaftHostBuilder<{io.balsa.raft.RaftHostBuilder%0}>>

CLSS public abstract interface io.balsa.raft.RaftMember<%0 extends java.lang.Object>
intf io.balsa.raft.RaftNode<{io.balsa.raft.RaftMember%0}>
intf java.lang.AutoCloseable
meth public abstract java.util.concurrent.CompletableFuture<java.lang.Void> shutdown(java.time.Duration)
meth public abstract void close()
meth public static <%0 extends java.lang.Object> io.balsa.raft.RaftMemberBuilder<{%%0}> of(io.balsa.raft.StateMachine<{%%0}>)
meth public void closeOnShutdown()

CLSS public final io.balsa.raft.RaftMemberBuilder<%0 extends java.lang.Object>
meth public io.balsa.raft.RaftMember<{io.balsa.raft.RaftMemberBuilder%0}> start() throws java.io.IOException
meth public io.balsa.raft.RaftMemberBuilder<{io.balsa.raft.RaftMemberBuilder%0}> contacts(java.lang.String)
meth public io.balsa.raft.RaftMemberBuilder<{io.balsa.raft.RaftMemberBuilder%0}> executor(java.util.concurrent.ScheduledExecutorService)
meth public io.balsa.raft.RaftMemberBuilder<{io.balsa.raft.RaftMemberBuilder%0}> inMemory()
meth public io.balsa.raft.RaftMemberBuilder<{io.balsa.raft.RaftMemberBuilder%0}> initialMembers(java.lang.String)
meth public io.balsa.raft.RaftMemberBuilder<{io.balsa.raft.RaftMemberBuilder%0}> initialSnapshot(java.nio.file.Path)
meth public io.balsa.raft.RaftMemberBuilder<{io.balsa.raft.RaftMemberBuilder%0}> log(io.balsa.raft.spi.LogStore)
supr io.balsa.raft.HostBuilder<io.balsa.raft.RaftMemberBuilder<{io.balsa.raft.RaftMemberBuilder%0}>>

CLSS public abstract interface io.balsa.raft.RaftNode<%0 extends java.lang.Object>
innr public final static LocalRead
meth public abstract <%0 extends java.lang.Object> java.util.concurrent.CompletableFuture<io.balsa.raft.RaftNode$LocalRead<{%%0}>> readLocal(java.util.concurrent.Callable<{%%0}>)
meth public abstract <%0 extends java.lang.Object> java.util.concurrent.CompletableFuture<{%%0}> read(io.balsa.raft.Consistency,java.util.concurrent.Callable<{%%0}>)
meth public abstract <%0 extends java.lang.Object> java.util.concurrent.CompletableFuture<{%%0}> read(io.balsa.raft.Consistency,java.util.concurrent.Callable<{%%0}>,io.balsa.raft.RequestOptions)
meth public abstract boolean submit(java.nio.ByteBuffer)
meth public abstract io.balsa.raft.Await await()
meth public abstract io.balsa.raft.GroupMembership membership()
meth public abstract io.balsa.raft.RaftState state()
meth public abstract io.balsa.raft.RequestId newRequestId()
meth public abstract io.balsa.raft.RuntimeSwitches switches()
meth public abstract io.balsa.raft.Subscription listen(java.util.function.Consumer<io.balsa.raft.RaftState>)
meth public abstract io.balsa.raft.Trigger trigger()
meth public abstract java.util.List<java.util.concurrent.CompletableFuture<io.balsa.raft.Applied<{io.balsa.raft.RaftNode%0}>>> proposeAll(java.util.List<java.nio.ByteBuffer>)
meth public abstract java.util.List<java.util.concurrent.CompletableFuture<io.balsa.raft.Applied<{io.balsa.raft.RaftNode%0}>>> proposeAll(java.util.List<java.nio.ByteBuffer>,io.balsa.raft.RequestOptions)
meth public abstract java.util.SortedSet<io.balsa.raft.model.MemberId> divergedFrom()
meth public abstract java.util.concurrent.CompletableFuture<io.balsa.raft.Applied<{io.balsa.raft.RaftNode%0}>> propose(java.nio.ByteBuffer)
meth public abstract java.util.concurrent.CompletableFuture<io.balsa.raft.Applied<{io.balsa.raft.RaftNode%0}>> propose(java.nio.ByteBuffer,io.balsa.raft.RequestOptions)
meth public abstract java.util.concurrent.CompletableFuture<java.lang.Void> termination()

CLSS public final static io.balsa.raft.RaftNode$LocalRead<%0 extends java.lang.Object>
 outer io.balsa.raft.RaftNode
cons public init({io.balsa.raft.RaftNode$LocalRead%0},long,long,long)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public long appliedIndex()
meth public long commitIndex()
meth public long leaderContactAgeNanos()
meth public {io.balsa.raft.RaftNode$LocalRead%0} result()
supr java.lang.Record

CLSS public final io.balsa.raft.RaftState
cons public init(io.balsa.raft.model.GroupId,io.balsa.raft.model.MemberId,io.balsa.raft.model.MembershipStatus,io.balsa.raft.model.LogTrust,io.balsa.raft.model.DiskState,io.balsa.raft.RaftState$ApplyState,io.balsa.raft.model.Role,long,io.balsa.raft.model.MemberId,io.balsa.raft.RaftState$LogState,io.balsa.raft.model.MembershipEntry,io.balsa.raft.model.MembershipEntry,java.util.SortedMap<io.balsa.raft.model.MemberId,io.balsa.raft.RaftState$FollowerStatus>,long)
innr public final static !enum ApplyState
innr public final static FollowerStatus
innr public final static LogState
innr public final static Slowness
innr public final static SnapshotTransfer
meth public boolean allVotersProven()
meth public boolean isLeader()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public io.balsa.raft.RaftState$ApplyState apply()
meth public io.balsa.raft.RaftState$LogState log()
meth public io.balsa.raft.model.DiskState disk()
meth public io.balsa.raft.model.EntryId lastEntry()
meth public io.balsa.raft.model.GroupId group()
meth public io.balsa.raft.model.LogTrust logTrust()
meth public io.balsa.raft.model.MemberId leader()
meth public io.balsa.raft.model.MemberId member()
meth public io.balsa.raft.model.Membership membership()
meth public io.balsa.raft.model.MembershipEntry committed()
meth public io.balsa.raft.model.MembershipEntry effective()
meth public io.balsa.raft.model.MembershipStatus membershipStatus()
meth public io.balsa.raft.model.Role role()
meth public java.util.SortedMap<io.balsa.raft.model.MemberId,io.balsa.raft.RaftState$FollowerStatus> followers()
meth public long appliedIndex()
meth public long commitIndex()
meth public long leaderContactAgeNanos()
meth public long term()
supr java.lang.Record

CLSS public final static !enum io.balsa.raft.RaftState$ApplyState
 outer io.balsa.raft.RaftState
fld public final static io.balsa.raft.RaftState$ApplyState APPLYING
fld public final static io.balsa.raft.RaftState$ApplyState RECOVERING
fld public final static io.balsa.raft.RaftState$ApplyState STALLED
fld public final static io.balsa.raft.RaftState$ApplyState STOPPED
meth public static io.balsa.raft.RaftState$ApplyState valueOf(java.lang.String)
meth public static io.balsa.raft.RaftState$ApplyState[] values()
supr java.lang.Enum<io.balsa.raft.RaftState$ApplyState>

CLSS public final static io.balsa.raft.RaftState$FollowerStatus
 outer io.balsa.raft.RaftState
cons public init(io.balsa.raft.model.FollowerProgress,long,io.balsa.raft.RaftState$SnapshotTransfer,io.balsa.raft.RaftState$Slowness)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public io.balsa.raft.RaftState$Slowness slowness()
meth public io.balsa.raft.RaftState$SnapshotTransfer snapshot()
meth public io.balsa.raft.model.FollowerProgress progress()
meth public long contactAgeNanos()
meth public long matchedIndex()
supr java.lang.Record

CLSS public final static io.balsa.raft.RaftState$LogState
 outer io.balsa.raft.RaftState
cons public init(io.balsa.raft.model.EntryId,io.balsa.raft.model.EntryId,long,long,long,io.balsa.raft.model.EntryId)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public io.balsa.raft.model.EntryId last()
meth public io.balsa.raft.model.EntryId purged()
meth public io.balsa.raft.model.EntryId snapshot()
meth public long appliedIndex()
meth public long commitIndex()
meth public long durableIndex()
supr java.lang.Record

CLSS public final static io.balsa.raft.RaftState$Slowness
 outer io.balsa.raft.RaftState
cons public init(long,long)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public long othersNanos()
meth public long roundTripNanos()
supr java.lang.Record

CLSS public final static io.balsa.raft.RaftState$SnapshotTransfer
 outer io.balsa.raft.RaftState
cons public init(long,long)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public long arrivedBytes()
meth public long bytes()
supr java.lang.Record

CLSS public final io.balsa.raft.RequestId
cons public init(java.util.UUID,long,long)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public io.balsa.raft.RequestId next()
meth public java.util.UUID session()
meth public long seenIndex()
meth public long serial()
supr java.lang.Record

CLSS public final io.balsa.raft.RequestOptions
fld public final static io.balsa.raft.RequestOptions DEFAULT
meth public boolean failsFast()
meth public boolean isUncopied()
meth public io.balsa.raft.RequestOptions exactlyOnce(io.balsa.raft.RequestId)
meth public io.balsa.raft.RequestOptions failingFast()
meth public io.balsa.raft.RequestOptions inTerm(long)
meth public io.balsa.raft.RequestOptions uncopied()
meth public io.balsa.raft.RequestOptions withTimeout(java.time.Duration)
meth public java.time.Duration timeout()
meth public java.util.Optional<io.balsa.raft.RequestId> requestId()
meth public long term()
supr java.lang.Object

CLSS public abstract interface io.balsa.raft.RuntimeSwitches
meth public abstract void elect(boolean)
meth public abstract void heartbeat(boolean)
meth public abstract void promote(boolean)
meth public abstract void stages(boolean)

CLSS public abstract interface io.balsa.raft.Snapshotting
meth public abstract io.balsa.raft.StateView view() throws java.lang.Exception
meth public abstract void restore(java.io.InputStream) throws java.lang.Exception

CLSS public final io.balsa.raft.StateDigest
cons public init(int,long)
fld public final static io.balsa.raft.StateDigest NONE
meth public boolean contradicts(io.balsa.raft.StateDigest)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int format()
meth public long value()
supr java.lang.Record

CLSS public abstract interface io.balsa.raft.StateMachine<%0 extends java.lang.Object>
 anno 0 java.lang.FunctionalInterface()
meth public abstract {io.balsa.raft.StateMachine%0} apply(io.balsa.raft.model.EntryId,java.nio.ByteBuffer) throws java.lang.Exception

CLSS public abstract interface io.balsa.raft.StateMachines<%0 extends java.lang.Object>
 anno 0 java.lang.FunctionalInterface()
meth public abstract io.balsa.raft.StateMachine<{io.balsa.raft.StateMachines%0}> open(io.balsa.raft.model.GroupId) throws java.lang.Exception
meth public void close(io.balsa.raft.model.GroupId,io.balsa.raft.StateMachine<{io.balsa.raft.StateMachines%0}>) throws java.lang.Exception
meth public void delete(io.balsa.raft.model.GroupId) throws java.lang.Exception

CLSS public abstract interface io.balsa.raft.StateView
intf java.lang.AutoCloseable
meth public abstract void writeTo(java.io.OutputStream) throws java.io.IOException
meth public void close()
meth public void onStored()

CLSS public abstract interface io.balsa.raft.Subscription
intf java.lang.AutoCloseable
meth public abstract void close()

CLSS public abstract interface io.balsa.raft.Trigger
meth public abstract java.util.concurrent.CompletableFuture<io.balsa.raft.model.EntryId> exportSnapshot(java.nio.file.Path)
meth public abstract java.util.concurrent.CompletableFuture<io.balsa.raft.model.EntryId> snapshot()
meth public abstract void elect(boolean)
meth public abstract void heartbeat()
meth public abstract void purge(long)

CLSS public final io.balsa.raft.micrometer.HostMeters
cons public init(io.balsa.raft.RaftHost<?>,io.micrometer.core.instrument.Tags)
intf io.micrometer.core.instrument.binder.MeterBinder
intf java.lang.AutoCloseable
meth public void bindTo(io.micrometer.core.instrument.MeterRegistry)
meth public void close()
supr java.lang.Object

CLSS public final io.balsa.raft.micrometer.RaftMeters
cons public init(io.balsa.raft.RaftNode<?>,io.micrometer.core.instrument.Tags)
intf io.micrometer.core.instrument.binder.MeterBinder
intf java.lang.AutoCloseable
meth public void bindTo(io.micrometer.core.instrument.MeterRegistry)
meth public void close()
supr java.lang.Object

CLSS abstract interface io.balsa.raft.micrometer.package-info

CLSS public final io.balsa.raft.model.Ballot
cons public init(long,io.balsa.raft.model.MemberId)
cons public init(long,io.balsa.raft.model.MemberId,boolean)
cons public init(long,io.balsa.raft.model.MemberId,boolean,io.balsa.raft.model.EntryId)
fld public final static io.balsa.raft.model.Ballot NONE
fld public final static io.balsa.raft.model.EntryId UNKNOWN
fld public final static long TERM_MAX = 4611686018427387904
meth public boolean canVoteFor(io.balsa.raft.model.MemberId)
meth public boolean hasSameTermAndVote(io.balsa.raft.model.Ballot)
meth public boolean repairing()
meth public boolean unproven()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public io.balsa.raft.model.Ballot proven(boolean)
meth public io.balsa.raft.model.Ballot withCorruption(io.balsa.raft.model.EntryId)
meth public io.balsa.raft.model.EntryId lost()
meth public io.balsa.raft.model.MemberId votedFor()
meth public java.lang.String toString()
meth public long term()
supr java.lang.Record

CLSS public abstract interface io.balsa.raft.model.ChangeRejection
innr public abstract interface static MemberRelated
innr public abstract interface static TransferRelated
innr public final static CancelledByRemoval
innr public final static EmptyMembership
innr public final static GroupExists
innr public final static InProgress
innr public final static LeadershipLost
innr public final static MemberExists
innr public final static MembershipMismatch
innr public final static NoMajorityLeft
innr public final static NoQuorumToElect
innr public final static NotAVoter
innr public final static NotAnInitialVoter
innr public final static NotCaughtUp
innr public final static NotLeader
innr public final static NotReady
innr public final static ReusedId
innr public final static TooFarBehind
innr public final static TooManyNoOpChanges
innr public final static TransferTimedOut
innr public final static Transferring
innr public final static UnknownMember

CLSS public final static io.balsa.raft.model.ChangeRejection$CancelledByRemoval
 outer io.balsa.raft.model.ChangeRejection
cons public init(io.balsa.raft.model.MemberId)
intf io.balsa.raft.model.ChangeRejection$MemberRelated
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public io.balsa.raft.model.MemberId member()
supr java.lang.Record

CLSS public final static io.balsa.raft.model.ChangeRejection$EmptyMembership
 outer io.balsa.raft.model.ChangeRejection
cons public init()
intf io.balsa.raft.model.ChangeRejection
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
supr java.lang.Record

CLSS public final static io.balsa.raft.model.ChangeRejection$GroupExists
 outer io.balsa.raft.model.ChangeRejection
cons public init(io.balsa.raft.model.EntryId)
intf io.balsa.raft.model.ChangeRejection
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public io.balsa.raft.model.EntryId membership()
supr java.lang.Record

CLSS public final static io.balsa.raft.model.ChangeRejection$InProgress
 outer io.balsa.raft.model.ChangeRejection
cons public init(io.balsa.raft.model.EntryId)
intf io.balsa.raft.model.ChangeRejection
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public io.balsa.raft.model.EntryId id()
supr java.lang.Record

CLSS public final static io.balsa.raft.model.ChangeRejection$LeadershipLost
 outer io.balsa.raft.model.ChangeRejection
cons public init()
intf io.balsa.raft.model.ChangeRejection
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
supr java.lang.Record

CLSS public final static io.balsa.raft.model.ChangeRejection$MemberExists
 outer io.balsa.raft.model.ChangeRejection
cons public init(io.balsa.raft.model.MemberId)
intf io.balsa.raft.model.ChangeRejection$MemberRelated
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public io.balsa.raft.model.MemberId member()
supr java.lang.Record

CLSS public abstract interface static io.balsa.raft.model.ChangeRejection$MemberRelated
 outer io.balsa.raft.model.ChangeRejection
intf io.balsa.raft.model.ChangeRejection
meth public abstract io.balsa.raft.model.MemberId member()

CLSS public final static io.balsa.raft.model.ChangeRejection$MembershipMismatch
 outer io.balsa.raft.model.ChangeRejection
cons public init(io.balsa.raft.model.EntryId)
intf io.balsa.raft.model.ChangeRejection
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public io.balsa.raft.model.EntryId actual()
supr java.lang.Record

CLSS public final static io.balsa.raft.model.ChangeRejection$NoMajorityLeft
 outer io.balsa.raft.model.ChangeRejection
cons public init(int,int)
intf io.balsa.raft.model.ChangeRejection
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int responsive()
meth public int voters()
supr java.lang.Record

CLSS public final static io.balsa.raft.model.ChangeRejection$NoQuorumToElect
 outer io.balsa.raft.model.ChangeRejection
cons public init()
intf io.balsa.raft.model.ChangeRejection$TransferRelated
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
supr java.lang.Record

CLSS public final static io.balsa.raft.model.ChangeRejection$NotAVoter
 outer io.balsa.raft.model.ChangeRejection
cons public init(io.balsa.raft.model.MemberId)
intf io.balsa.raft.model.ChangeRejection$MemberRelated
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public io.balsa.raft.model.MemberId member()
supr java.lang.Record

CLSS public final static io.balsa.raft.model.ChangeRejection$NotAnInitialVoter
 outer io.balsa.raft.model.ChangeRejection
cons public init(io.balsa.raft.model.MemberId)
intf io.balsa.raft.model.ChangeRejection$MemberRelated
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public io.balsa.raft.model.MemberId member()
supr java.lang.Record

CLSS public final static io.balsa.raft.model.ChangeRejection$NotCaughtUp
 outer io.balsa.raft.model.ChangeRejection
cons public init(io.balsa.raft.model.MemberId)
intf io.balsa.raft.model.ChangeRejection$MemberRelated
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public io.balsa.raft.model.MemberId member()
supr java.lang.Record

CLSS public final static io.balsa.raft.model.ChangeRejection$NotLeader
 outer io.balsa.raft.model.ChangeRejection
cons public init(io.balsa.raft.model.MemberId)
intf io.balsa.raft.model.ChangeRejection
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public io.balsa.raft.model.MemberId leader()
supr java.lang.Record

CLSS public final static io.balsa.raft.model.ChangeRejection$NotReady
 outer io.balsa.raft.model.ChangeRejection
cons public init()
intf io.balsa.raft.model.ChangeRejection
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
supr java.lang.Record

CLSS public final static io.balsa.raft.model.ChangeRejection$ReusedId
 outer io.balsa.raft.model.ChangeRejection
cons public init(io.balsa.raft.model.MemberId)
intf io.balsa.raft.model.ChangeRejection$MemberRelated
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public io.balsa.raft.model.MemberId member()
supr java.lang.Record

CLSS public final static io.balsa.raft.model.ChangeRejection$TooFarBehind
 outer io.balsa.raft.model.ChangeRejection
cons public init(io.balsa.raft.model.MemberId)
intf io.balsa.raft.model.ChangeRejection$MemberRelated
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public io.balsa.raft.model.MemberId member()
supr java.lang.Record

CLSS public final static io.balsa.raft.model.ChangeRejection$TooManyNoOpChanges
 outer io.balsa.raft.model.ChangeRejection
cons public init(long)
intf io.balsa.raft.model.ChangeRejection
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public long limit()
supr java.lang.Record

CLSS public abstract interface static io.balsa.raft.model.ChangeRejection$TransferRelated
 outer io.balsa.raft.model.ChangeRejection
intf io.balsa.raft.model.ChangeRejection

CLSS public final static io.balsa.raft.model.ChangeRejection$TransferTimedOut
 outer io.balsa.raft.model.ChangeRejection
cons public init(io.balsa.raft.model.MemberId)
intf io.balsa.raft.model.ChangeRejection$TransferRelated
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public io.balsa.raft.model.MemberId to()
supr java.lang.Record

CLSS public final static io.balsa.raft.model.ChangeRejection$Transferring
 outer io.balsa.raft.model.ChangeRejection
cons public init(io.balsa.raft.model.MemberId)
intf io.balsa.raft.model.ChangeRejection$TransferRelated
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public io.balsa.raft.model.MemberId to()
supr java.lang.Record

CLSS public final static io.balsa.raft.model.ChangeRejection$UnknownMember
 outer io.balsa.raft.model.ChangeRejection
cons public init(io.balsa.raft.model.MemberId)
intf io.balsa.raft.model.ChangeRejection$MemberRelated
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public io.balsa.raft.model.MemberId member()
supr java.lang.Record

CLSS public final !enum io.balsa.raft.model.DiskState
fld public final static io.balsa.raft.model.DiskState FULL
fld public final static io.balsa.raft.model.DiskState STALLED
fld public final static io.balsa.raft.model.DiskState WRITABLE
meth public static io.balsa.raft.model.DiskState valueOf(java.lang.String)
meth public static io.balsa.raft.model.DiskState[] values()
supr java.lang.Enum<io.balsa.raft.model.DiskState>

CLSS public final io.balsa.raft.model.EntryId
cons public init(long,long)
fld public final static io.balsa.raft.model.EntryId NONE
intf java.lang.Comparable<io.balsa.raft.model.EntryId>
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public int compareTo(io.balsa.raft.model.EntryId)
meth public java.lang.String toString()
meth public long index()
meth public long term()
supr java.lang.Record

CLSS public final io.balsa.raft.model.FollowerProgress
cons public init(long,io.balsa.raft.model.FollowerProgress$Phase,int,long,long,boolean,io.balsa.raft.model.DiskState,boolean,int)
innr public final static !enum Phase
meth public boolean applies()
meth public boolean canLead()
meth public boolean counts()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int inFlightMessages()
meth public int priority()
meth public io.balsa.raft.model.DiskState disk()
meth public io.balsa.raft.model.FollowerProgress$Phase phase()
meth public long heardAt()
meth public long inFlightBytes()
meth public long matchedIndex()
supr java.lang.Record

CLSS public final static !enum io.balsa.raft.model.FollowerProgress$Phase
 outer io.balsa.raft.model.FollowerProgress
fld public final static io.balsa.raft.model.FollowerProgress$Phase ISOLATED
fld public final static io.balsa.raft.model.FollowerProgress$Phase PROBING
fld public final static io.balsa.raft.model.FollowerProgress$Phase REPLICATING
fld public final static io.balsa.raft.model.FollowerProgress$Phase SNAPSHOT
meth public static io.balsa.raft.model.FollowerProgress$Phase valueOf(java.lang.String)
meth public static io.balsa.raft.model.FollowerProgress$Phase[] values()
supr java.lang.Enum<io.balsa.raft.model.FollowerProgress$Phase>

CLSS public final io.balsa.raft.model.GroupId
cons public init(long)
fld public final static io.balsa.raft.model.GroupId FIRST
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public long value()
supr java.lang.Record

CLSS public final io.balsa.raft.model.LogSlice
cons public init(io.balsa.raft.model.EntryId,java.util.List<io.balsa.raft.model.EntryId>,long,java.util.List<io.balsa.raft.model.MembershipEntry>)
fld public final static io.balsa.raft.model.LogSlice EMPTY
meth public boolean isEmpty()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public io.balsa.raft.model.EntryId lastEntry()
meth public io.balsa.raft.model.EntryId previous()
meth public java.lang.String toString()
meth public java.util.List<io.balsa.raft.model.EntryId> termStarts()
meth public java.util.List<io.balsa.raft.model.MembershipEntry> memberships()
meth public long firstIndex()
meth public long lastIndex()
meth public long length()
meth public long termAt(long)
meth public static io.balsa.raft.model.LogSlice empty(io.balsa.raft.model.EntryId)
supr java.lang.Record

CLSS public final !enum io.balsa.raft.model.LogTrust
fld public final static io.balsa.raft.model.LogTrust ISOLATED
fld public final static io.balsa.raft.model.LogTrust PROVEN
fld public final static io.balsa.raft.model.LogTrust REPAIRING
fld public final static io.balsa.raft.model.LogTrust UNPROVEN
meth public static io.balsa.raft.model.LogTrust valueOf(java.lang.String)
meth public static io.balsa.raft.model.LogTrust[] values()
supr java.lang.Enum<io.balsa.raft.model.LogTrust>

CLSS public final io.balsa.raft.model.MemberId
cons public init(long)
intf java.lang.Comparable<io.balsa.raft.model.MemberId>
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public int compareTo(io.balsa.raft.model.MemberId)
meth public java.lang.String toString()
meth public long value()
meth public static io.balsa.raft.model.MemberId of(long)
supr java.lang.Record

CLSS public final io.balsa.raft.model.Membership
cons public init(java.util.List<java.util.SortedSet<io.balsa.raft.model.MemberId>>,java.util.SortedSet<io.balsa.raft.model.MemberId>,java.util.SortedMap<io.balsa.raft.model.MemberId,java.lang.String>)
cons public init(java.util.List<java.util.SortedSet<io.balsa.raft.model.MemberId>>,java.util.SortedSet<io.balsa.raft.model.MemberId>,java.util.SortedMap<io.balsa.raft.model.MemberId,java.lang.String>,java.util.SortedSet<io.balsa.raft.model.MemberId>,java.util.SortedSet<io.balsa.raft.model.MemberId>)
fld public final static io.balsa.raft.model.Membership NONE
meth public boolean isEmpty()
meth public boolean isJoint()
meth public boolean isMember(io.balsa.raft.model.MemberId)
meth public boolean isQuorum(java.util.Collection<io.balsa.raft.model.MemberId>)
meth public boolean isQuorum(java.util.function.Predicate<io.balsa.raft.model.MemberId>)
meth public boolean isVoter(io.balsa.raft.model.MemberId)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public io.balsa.raft.model.Membership jointWith(io.balsa.raft.model.Membership)
meth public io.balsa.raft.model.Membership reducedTo(io.balsa.raft.model.MemberId)
meth public io.balsa.raft.model.Membership settled()
meth public io.balsa.raft.model.Membership withLearners(java.util.SortedSet<io.balsa.raft.model.MemberId>,java.util.SortedMap<io.balsa.raft.model.MemberId,java.lang.String>)
meth public java.lang.String toString()
meth public java.util.List<java.util.SortedSet<io.balsa.raft.model.MemberId>> voterSets()
meth public java.util.SortedMap<io.balsa.raft.model.MemberId,java.lang.String> addresses()
meth public java.util.SortedSet<io.balsa.raft.model.MemberId> learners()
meth public java.util.SortedSet<io.balsa.raft.model.MemberId> members()
meth public java.util.SortedSet<io.balsa.raft.model.MemberId> promotable()
meth public java.util.SortedSet<io.balsa.raft.model.MemberId> retired()
meth public java.util.SortedSet<io.balsa.raft.model.MemberId> voters()
meth public long reachedByQuorum(java.util.function.ToLongFunction<io.balsa.raft.model.MemberId>)
meth public static io.balsa.raft.model.Membership ofVoters(java.util.SortedMap<io.balsa.raft.model.MemberId,java.lang.String>)
supr java.lang.Record

CLSS public abstract interface io.balsa.raft.model.MembershipChange
innr public abstract interface static Outcome
innr public final static AddLearners
innr public final static AddVoters
innr public final static Batch
innr public final static Immediate
innr public final static Impossible
innr public final static Promote
innr public final static RemoveLearners
innr public final static RemoveVoters
innr public final static ReplaceVoters
innr public final static SetAddress
innr public final static Target
meth public io.balsa.raft.model.MembershipChange$Outcome appliedTo(io.balsa.raft.model.Membership)
meth public java.util.SortedMap<io.balsa.raft.model.MemberId,java.lang.String> addresses()

CLSS public final static io.balsa.raft.model.MembershipChange$AddLearners
 outer io.balsa.raft.model.MembershipChange
cons public init(java.util.SortedMap<io.balsa.raft.model.MemberId,java.lang.String>,boolean)
intf io.balsa.raft.model.MembershipChange
meth public boolean autoPromote()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.util.SortedMap<io.balsa.raft.model.MemberId,java.lang.String> addresses()
supr java.lang.Record

CLSS public final static io.balsa.raft.model.MembershipChange$AddVoters
 outer io.balsa.raft.model.MembershipChange
cons public init(java.util.SortedMap<io.balsa.raft.model.MemberId,java.lang.String>)
intf io.balsa.raft.model.MembershipChange
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.util.SortedMap<io.balsa.raft.model.MemberId,java.lang.String> addresses()
supr java.lang.Record

CLSS public final static io.balsa.raft.model.MembershipChange$Batch
 outer io.balsa.raft.model.MembershipChange
cons public init(java.util.List<io.balsa.raft.model.MembershipChange>)
intf io.balsa.raft.model.MembershipChange
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.util.List<io.balsa.raft.model.MembershipChange> changes()
supr java.lang.Record

CLSS public final static io.balsa.raft.model.MembershipChange$Immediate
 outer io.balsa.raft.model.MembershipChange
cons public init(io.balsa.raft.model.MembershipChange)
intf io.balsa.raft.model.MembershipChange
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public io.balsa.raft.model.MembershipChange change()
supr java.lang.Record

CLSS public final static io.balsa.raft.model.MembershipChange$Impossible
 outer io.balsa.raft.model.MembershipChange
cons public init(io.balsa.raft.model.ChangeRejection)
intf io.balsa.raft.model.MembershipChange$Outcome
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public io.balsa.raft.model.ChangeRejection reason()
supr java.lang.Record

CLSS public abstract interface static io.balsa.raft.model.MembershipChange$Outcome
 outer io.balsa.raft.model.MembershipChange

CLSS public final static io.balsa.raft.model.MembershipChange$Promote
 outer io.balsa.raft.model.MembershipChange
cons public init(java.util.SortedSet<io.balsa.raft.model.MemberId>)
intf io.balsa.raft.model.MembershipChange
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.util.SortedSet<io.balsa.raft.model.MemberId> learners()
supr java.lang.Record

CLSS public final static io.balsa.raft.model.MembershipChange$RemoveLearners
 outer io.balsa.raft.model.MembershipChange
cons public init(java.util.SortedSet<io.balsa.raft.model.MemberId>)
intf io.balsa.raft.model.MembershipChange
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.util.SortedSet<io.balsa.raft.model.MemberId> learners()
supr java.lang.Record

CLSS public final static io.balsa.raft.model.MembershipChange$RemoveVoters
 outer io.balsa.raft.model.MembershipChange
cons public init(java.util.SortedSet<io.balsa.raft.model.MemberId>,boolean)
intf io.balsa.raft.model.MembershipChange
meth public boolean retain()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.util.SortedSet<io.balsa.raft.model.MemberId> voters()
supr java.lang.Record

CLSS public final static io.balsa.raft.model.MembershipChange$ReplaceVoters
 outer io.balsa.raft.model.MembershipChange
cons public init(java.util.SortedMap<io.balsa.raft.model.MemberId,java.lang.String>,boolean)
intf io.balsa.raft.model.MembershipChange
meth public boolean retain()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.util.SortedMap<io.balsa.raft.model.MemberId,java.lang.String> addresses()
supr java.lang.Record

CLSS public final static io.balsa.raft.model.MembershipChange$SetAddress
 outer io.balsa.raft.model.MembershipChange
cons public init(io.balsa.raft.model.MemberId,java.lang.String)
intf io.balsa.raft.model.MembershipChange
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public io.balsa.raft.model.MemberId member()
meth public java.lang.String address()
supr java.lang.Record

CLSS public final static io.balsa.raft.model.MembershipChange$Target
 outer io.balsa.raft.model.MembershipChange
cons public init(io.balsa.raft.model.Membership)
intf io.balsa.raft.model.MembershipChange$Outcome
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public io.balsa.raft.model.Membership membership()
supr java.lang.Record

CLSS public final io.balsa.raft.model.MembershipEntry
cons public init(io.balsa.raft.model.EntryId,io.balsa.raft.model.Membership)
fld public final static io.balsa.raft.model.MembershipEntry NONE
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public io.balsa.raft.model.EntryId id()
meth public io.balsa.raft.model.Membership membership()
meth public long index()
supr java.lang.Record

CLSS public final !enum io.balsa.raft.model.MembershipStatus
fld public final static io.balsa.raft.model.MembershipStatus LEARNER
fld public final static io.balsa.raft.model.MembershipStatus NOT_A_MEMBER
fld public final static io.balsa.raft.model.MembershipStatus REMOVED
fld public final static io.balsa.raft.model.MembershipStatus VOTER
meth public static io.balsa.raft.model.MembershipStatus of(io.balsa.raft.model.MemberId,io.balsa.raft.model.Membership,io.balsa.raft.model.Membership,boolean)
meth public static io.balsa.raft.model.MembershipStatus valueOf(java.lang.String)
meth public static io.balsa.raft.model.MembershipStatus[] values()
supr java.lang.Enum<io.balsa.raft.model.MembershipStatus>

CLSS public abstract interface io.balsa.raft.model.Role
innr public final static Candidate
innr public final static Follower
innr public final static Leader
innr public final static PreCandidate

CLSS public final static io.balsa.raft.model.Role$Candidate
 outer io.balsa.raft.model.Role
cons public init()
intf io.balsa.raft.model.Role
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
supr java.lang.Record

CLSS public final static io.balsa.raft.model.Role$Follower
 outer io.balsa.raft.model.Role
cons public init(io.balsa.raft.model.MemberId)
intf io.balsa.raft.model.Role
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public io.balsa.raft.model.MemberId leader()
supr java.lang.Record

CLSS public final static io.balsa.raft.model.Role$Leader
 outer io.balsa.raft.model.Role
cons public init()
intf io.balsa.raft.model.Role
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
supr java.lang.Record

CLSS public final static io.balsa.raft.model.Role$PreCandidate
 outer io.balsa.raft.model.Role
cons public init()
intf io.balsa.raft.model.Role
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
supr java.lang.Record

CLSS abstract interface io.balsa.raft.model.package-info

CLSS abstract interface io.balsa.raft.package-info

CLSS public final io.balsa.raft.rocksdb.RocksLibrary
meth public static void load() throws java.io.IOException
supr java.lang.Object

CLSS public final io.balsa.raft.rocksdb.RocksLog
intf io.balsa.raft.spi.LogStore
meth public io.balsa.raft.spi.RecoveredLog recovery()
meth public java.util.List<io.balsa.raft.spi.Entry> read(long,long,long) throws java.io.IOException
meth public static io.balsa.raft.spi.LogStore open(java.nio.file.Path) throws java.io.IOException
meth public void close()
meth public void markUnusable(java.lang.String) throws java.io.IOException
meth public void purge(io.balsa.raft.model.EntryId) throws java.io.IOException
meth public void write(io.balsa.raft.spi.LogWrite) throws java.io.IOException
supr java.lang.Object

CLSS abstract interface io.balsa.raft.rocksdb.package-info

CLSS public final io.balsa.raft.spi.CorruptLogException
cons public init(java.lang.String)
cons public init(java.lang.String,java.lang.String)
meth public boolean isUnusable()
meth public java.lang.String corruption()
meth public static io.balsa.raft.spi.CorruptLogException unusable(java.lang.String)
supr java.io.IOException

CLSS public final io.balsa.raft.spi.DiskFullException
cons public init(java.lang.String)
supr java.io.IOException

CLSS public final io.balsa.raft.spi.Entry
cons public init(io.balsa.raft.model.EntryId,io.balsa.raft.spi.Entry$Kind,java.nio.ByteBuffer)
innr public final static !enum Kind
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int payloadBytes()
meth public io.balsa.raft.model.EntryId id()
meth public io.balsa.raft.spi.Entry$Kind kind()
meth public java.nio.ByteBuffer payload()
meth public long leadership()
meth public static io.balsa.raft.spi.Entry blank(io.balsa.raft.model.EntryId)
meth public static io.balsa.raft.spi.Entry blank(io.balsa.raft.model.EntryId,long)
supr java.lang.Record

CLSS public final static !enum io.balsa.raft.spi.Entry$Kind
 outer io.balsa.raft.spi.Entry
fld public final static io.balsa.raft.spi.Entry$Kind BLANK
fld public final static io.balsa.raft.spi.Entry$Kind COMMAND
fld public final static io.balsa.raft.spi.Entry$Kind MEMBERSHIP
meth public static io.balsa.raft.spi.Entry$Kind valueOf(java.lang.String)
meth public static io.balsa.raft.spi.Entry$Kind[] values()
supr java.lang.Enum<io.balsa.raft.spi.Entry$Kind>

CLSS public final io.balsa.raft.spi.EntrySizeTable
cons public init(long)
meth public int bytesAt(long)
meth public long bytes()
meth public long entries()
meth public long lastIndex()
meth public void append(int)
meth public void purgeThrough(long)
meth public void reset(long)
meth public void truncateAfter(long)
supr java.lang.Object

CLSS public abstract interface io.balsa.raft.spi.LogStore
innr public abstract interface static Completion
intf java.lang.AutoCloseable
meth public abstract io.balsa.raft.spi.RecoveredLog recovery()
meth public abstract java.util.List<io.balsa.raft.spi.Entry> read(long,long,long) throws java.io.IOException
meth public abstract void close() throws java.io.IOException
meth public abstract void purge(io.balsa.raft.model.EntryId) throws java.io.IOException
meth public abstract void write(io.balsa.raft.spi.LogWrite) throws java.io.IOException
meth public java.util.List<java.lang.String> repairs()
meth public void markUnusable(java.lang.String) throws java.io.IOException
meth public void submit(io.balsa.raft.spi.LogWrite,io.balsa.raft.spi.LogStore$Completion)

CLSS public abstract interface static io.balsa.raft.spi.LogStore$Completion
 outer io.balsa.raft.spi.LogStore
 anno 0 java.lang.FunctionalInterface()
meth public abstract void onComplete(java.io.IOException)

CLSS public final io.balsa.raft.spi.LogWrite
cons public init(io.balsa.raft.model.Ballot,io.balsa.raft.model.EntryId,long,java.util.List<io.balsa.raft.spi.Entry>)
cons public init(io.balsa.raft.model.Ballot,long,java.util.List<io.balsa.raft.spi.Entry>)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public io.balsa.raft.model.Ballot ballot()
meth public io.balsa.raft.model.EntryId reset()
meth public java.util.List<io.balsa.raft.spi.Entry> entries()
meth public long keepThrough()
meth public static io.balsa.raft.spi.LogWrite reset(io.balsa.raft.model.Ballot,io.balsa.raft.model.EntryId)
supr java.lang.Record

CLSS public final io.balsa.raft.spi.RecoveredLog
cons public init(io.balsa.raft.model.Ballot,io.balsa.raft.model.LogSlice,io.balsa.raft.spi.EntrySizeTable)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public io.balsa.raft.model.Ballot ballot()
meth public io.balsa.raft.model.LogSlice log()
meth public io.balsa.raft.spi.EntrySizeTable sizes()
supr java.lang.Record

CLSS public abstract interface io.balsa.raft.spi.StateFiles
fld public final static int BLOCK_BYTES_MAX = 65536
fld public final static int NAME_BYTES_MAX = 255
innr public abstract interface static Incoming
innr public abstract interface static Outgoing
innr public abstract interface static Owner
innr public final static File
meth public abstract io.balsa.raft.spi.StateFiles$Incoming receive(java.util.List<io.balsa.raft.spi.StateFiles$File>) throws java.io.IOException
meth public abstract io.balsa.raft.spi.StateFiles$Outgoing open(io.balsa.raft.model.EntryId,java.io.InputStream) throws java.io.IOException
meth public abstract void read(java.lang.String,long,java.nio.ByteBuffer) throws java.io.IOException

CLSS public final static io.balsa.raft.spi.StateFiles$File
 outer io.balsa.raft.spi.StateFiles
cons public init(java.lang.String,long)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String name()
meth public long bytes()
supr java.lang.Record

CLSS public abstract interface static io.balsa.raft.spi.StateFiles$Incoming
 outer io.balsa.raft.spi.StateFiles
intf java.lang.AutoCloseable
meth public abstract long received(io.balsa.raft.spi.StateFiles$File) throws java.io.IOException
meth public abstract void close()
meth public abstract void finish() throws java.io.IOException
meth public abstract void write(io.balsa.raft.spi.StateFiles$File,java.nio.ByteBuffer) throws java.io.IOException

CLSS public abstract interface static io.balsa.raft.spi.StateFiles$Outgoing
 outer io.balsa.raft.spi.StateFiles
intf java.lang.AutoCloseable
meth public abstract java.util.List<io.balsa.raft.spi.StateFiles$File> files()
meth public abstract void close()
meth public abstract void read(io.balsa.raft.spi.StateFiles$File,long,java.nio.ByteBuffer) throws java.io.IOException

CLSS public abstract interface static io.balsa.raft.spi.StateFiles$Owner
 outer io.balsa.raft.spi.StateFiles
intf io.balsa.raft.Snapshotting
meth public abstract io.balsa.raft.spi.StateFiles files()

CLSS public abstract interface io.balsa.raft.spi.Transport
innr public abstract interface static Protocol
innr public abstract interface static Receiver
innr public final static !enum Traffic
intf java.lang.AutoCloseable
meth public abstract void close() throws java.io.IOException
meth public abstract void send(io.balsa.raft.model.MemberId,io.balsa.raft.spi.Transport$Traffic,byte[]) throws java.io.IOException
meth public abstract void start(io.balsa.raft.spi.Transport$Receiver) throws java.io.IOException
meth public void addresses(java.util.SortedMap<io.balsa.raft.model.MemberId,java.lang.String>)

CLSS public abstract interface static io.balsa.raft.spi.Transport$Protocol
 outer io.balsa.raft.spi.Transport

CLSS public abstract interface static io.balsa.raft.spi.Transport$Receiver
 outer io.balsa.raft.spi.Transport
meth public abstract void onDisconnected(io.balsa.raft.model.MemberId)
meth public abstract void onMessage(io.balsa.raft.model.MemberId,byte[])
meth public abstract void onUnreachable(io.balsa.raft.model.MemberId)

CLSS public final static !enum io.balsa.raft.spi.Transport$Traffic
 outer io.balsa.raft.spi.Transport
fld public final static io.balsa.raft.spi.Transport$Traffic LEADERSHIP
fld public final static io.balsa.raft.spi.Transport$Traffic REPLICATION
fld public final static io.balsa.raft.spi.Transport$Traffic SNAPSHOT
meth public static io.balsa.raft.spi.Transport$Traffic valueOf(java.lang.String)
meth public static io.balsa.raft.spi.Transport$Traffic[] values()
supr java.lang.Enum<io.balsa.raft.spi.Transport$Traffic>

CLSS abstract interface io.balsa.raft.spi.package-info

CLSS public final io.balsa.shedlock.BalsaLockProvider
cons public init(io.balsa.client.BalsaClient)
cons public init(io.balsa.client.BalsaClient,java.lang.String)
intf net.javacrumbs.shedlock.core.ExtensibleLockProvider
meth public java.util.Optional<net.javacrumbs.shedlock.core.SimpleLock> lock(net.javacrumbs.shedlock.core.LockConfiguration)
supr java.lang.Object

CLSS abstract interface io.balsa.shedlock.package-info

CLSS public final io.balsa.spring.BalsaLockRegistry
cons public init(io.balsa.client.recipes.Recipes,java.lang.String)
intf org.springframework.integration.support.locks.LockRegistry<java.util.concurrent.locks.Lock>
meth public java.util.concurrent.locks.Lock obtain(java.lang.Object)
supr java.lang.Object

CLSS abstract interface io.balsa.spring.package-info

CLSS public final io.balsa.springboot.BalsaAutoConfiguration
cons public init()
supr java.lang.Object

CLSS public final io.balsa.springboot.BalsaHealthAutoConfiguration
cons public init()
supr java.lang.Object

CLSS public final io.balsa.springboot.BalsaProperties
cons public init(java.util.List<java.lang.String>,java.time.Duration,java.lang.String,java.lang.String,io.balsa.springboot.BalsaProperties$Tls,io.balsa.springboot.BalsaProperties$Locks,io.balsa.springboot.BalsaProperties$Leader)
innr public final static Leader
innr public final static Locks
innr public final static Tls
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public io.balsa.springboot.BalsaProperties$Leader leader()
meth public io.balsa.springboot.BalsaProperties$Locks locks()
meth public io.balsa.springboot.BalsaProperties$Tls tls()
meth public java.lang.String password()
meth public java.lang.String toString()
meth public java.lang.String user()
meth public java.time.Duration timeout()
meth public java.util.List<java.lang.String> endpoints()
supr java.lang.Record

CLSS public final static io.balsa.springboot.BalsaProperties$Leader
 outer io.balsa.springboot.BalsaProperties
cons public init(java.lang.String)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String role()
supr java.lang.Record

CLSS public final static io.balsa.springboot.BalsaProperties$Locks
 outer io.balsa.springboot.BalsaProperties
cons public init(java.lang.String,java.time.Duration)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String prefix()
meth public java.time.Duration ttl()
supr java.lang.Record

CLSS public final static io.balsa.springboot.BalsaProperties$Tls
 outer io.balsa.springboot.BalsaProperties
cons public init(java.nio.file.Path,java.nio.file.Path,java.nio.file.Path)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.nio.file.Path caFile()
meth public java.nio.file.Path certFile()
meth public java.nio.file.Path keyFile()
supr java.lang.Record

CLSS public final io.balsa.springboot.Leadership
intf org.springframework.integration.leader.Context
meth public boolean isLeader()
meth public io.balsa.client.recipes.HeldLock lock()
meth public java.lang.String getRole()
meth public void yield()
supr java.lang.Object

CLSS public final io.balsa.springboot.SettingsChangedEvent
meth public java.util.Map<java.lang.String,java.lang.String> settings()
supr org.springframework.context.ApplicationEvent

CLSS abstract interface io.balsa.springboot.package-info

CLSS public final io.balsa.vertx.VertxCluster
cons public init(io.balsa.client.BalsaClient,java.lang.String)
cons public init(io.balsa.client.BalsaClient,java.lang.String,java.time.Duration)
intf io.vertx.core.spi.cluster.ClusterManager
meth public <%0 extends java.lang.Object, %1 extends java.lang.Object> java.util.Map<{%%0},{%%1}> getSyncMap(java.lang.String)
meth public <%0 extends java.lang.Object, %1 extends java.lang.Object> void getAsyncMap(java.lang.String,io.vertx.core.Completable<io.vertx.core.shareddata.AsyncMap<{%%0},{%%1}>>)
meth public boolean isActive()
meth public boolean isCurrent()
meth public io.vertx.core.spi.cluster.NodeInfo getNodeInfo()
meth public java.lang.String getNodeId()
meth public java.util.List<java.lang.String> getNodes()
meth public void addRegistration(java.lang.String,io.vertx.core.spi.cluster.RegistrationInfo,io.vertx.core.Completable<java.lang.Void>)
meth public void getCounter(java.lang.String,io.vertx.core.Completable<io.vertx.core.shareddata.Counter>)
meth public void getLockWithTimeout(java.lang.String,long,io.vertx.core.Completable<io.vertx.core.shareddata.Lock>)
meth public void getNodeInfo(java.lang.String,io.vertx.core.Completable<io.vertx.core.spi.cluster.NodeInfo>)
meth public void getRegistrations(java.lang.String,io.vertx.core.Completable<java.util.List<io.vertx.core.spi.cluster.RegistrationInfo>>)
meth public void init(io.vertx.core.Vertx)
meth public void join(io.vertx.core.Completable<java.lang.Void>)
meth public void leave(io.vertx.core.Completable<java.lang.Void>)
meth public void nodeListener(io.vertx.core.spi.cluster.NodeListener)
meth public void registrationListener(io.vertx.core.spi.cluster.RegistrationListener)
meth public void removeRegistration(java.lang.String,io.vertx.core.spi.cluster.RegistrationInfo,io.vertx.core.Completable<java.lang.Void>)
meth public void setNodeInfo(io.vertx.core.spi.cluster.NodeInfo,io.vertx.core.Completable<java.lang.Void>)
supr java.lang.Object

CLSS abstract interface io.balsa.vertx.package-info

CLSS public io.micrometer.core.instrument.binder.MeterBinder
supr java.lang.Object

CLSS public io.vertx.core.spi.cluster.ClusterManager
supr java.lang.Object

CLSS public java.io.IOException
cons public init()
cons public init(java.lang.String)
cons public init(java.lang.String,java.lang.Throwable)
cons public init(java.lang.Throwable)
supr java.lang.Exception

CLSS public abstract interface java.io.Serializable

CLSS public abstract interface java.lang.AutoCloseable
meth public abstract void close() throws java.lang.Exception

CLSS public abstract interface java.lang.Comparable<%0 extends java.lang.Object>
meth public abstract int compareTo({java.lang.Comparable%0})

CLSS public abstract java.lang.Enum<%0 extends java.lang.Enum<{java.lang.Enum%0}>>
cons protected init(java.lang.String,int)
innr public final static EnumDesc
intf java.io.Serializable
intf java.lang.Comparable<{java.lang.Enum%0}>
intf java.lang.constant.Constable
meth protected final java.lang.Object clone() throws java.lang.CloneNotSupportedException
meth protected final void finalize()
 anno 0 java.lang.Deprecated(boolean forRemoval=true, java.lang.String since="18")
meth public final boolean equals(java.lang.Object)
meth public final int compareTo({java.lang.Enum%0})
meth public final int hashCode()
meth public final int ordinal()
meth public final java.lang.Class<{java.lang.Enum%0}> getDeclaringClass()
meth public final java.lang.String name()
meth public final java.util.Optional<java.lang.Enum$EnumDesc<{java.lang.Enum%0}>> describeConstable()
meth public java.lang.String toString()
meth public static <%0 extends java.lang.Enum<{%%0}>> {%%0} valueOf(java.lang.Class<{%%0}>,java.lang.String)
supr java.lang.Object

CLSS public java.lang.Exception
cons protected init(java.lang.String,java.lang.Throwable,boolean,boolean)
cons public init()
cons public init(java.lang.String)
cons public init(java.lang.String,java.lang.Throwable)
cons public init(java.lang.Throwable)
supr java.lang.Throwable

CLSS public abstract interface !annotation java.lang.FunctionalInterface
 anno 0 java.lang.annotation.Documented()
 anno 0 java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy value=RUNTIME)
 anno 0 java.lang.annotation.Target(java.lang.annotation.ElementType[] value=[TYPE])
intf java.lang.annotation.Annotation

CLSS public java.lang.Object
cons public init()
meth protected java.lang.Object clone() throws java.lang.CloneNotSupportedException
meth protected void finalize() throws java.lang.Throwable
 anno 0 java.lang.Deprecated(boolean forRemoval=true, java.lang.String since="9")
meth public boolean equals(java.lang.Object)
meth public final java.lang.Class<?> getClass()
meth public final void notify()
meth public final void notifyAll()
meth public final void wait() throws java.lang.InterruptedException
meth public final void wait(long) throws java.lang.InterruptedException
meth public final void wait(long,int) throws java.lang.InterruptedException
meth public int hashCode()
meth public java.lang.String toString()

CLSS public abstract java.lang.Record
cons protected init()
meth public abstract boolean equals(java.lang.Object)
meth public abstract int hashCode()
meth public abstract java.lang.String toString()
supr java.lang.Object

CLSS public java.lang.RuntimeException
cons protected init(java.lang.String,java.lang.Throwable,boolean,boolean)
cons public init()
cons public init(java.lang.String)
cons public init(java.lang.String,java.lang.Throwable)
cons public init(java.lang.Throwable)
supr java.lang.Exception

CLSS public java.lang.Throwable
cons protected init(java.lang.String,java.lang.Throwable,boolean,boolean)
cons public init()
cons public init(java.lang.String)
cons public init(java.lang.String,java.lang.Throwable)
cons public init(java.lang.Throwable)
intf java.io.Serializable
meth public final java.lang.Throwable[] getSuppressed()
meth public final void addSuppressed(java.lang.Throwable)
meth public java.lang.StackTraceElement[] getStackTrace()
meth public java.lang.String getLocalizedMessage()
meth public java.lang.String getMessage()
meth public java.lang.String toString()
meth public java.lang.Throwable fillInStackTrace()
meth public java.lang.Throwable getCause()
meth public java.lang.Throwable initCause(java.lang.Throwable)
meth public void printStackTrace()
meth public void printStackTrace(java.io.PrintStream)
meth public void printStackTrace(java.io.PrintWriter)
meth public void setStackTrace(java.lang.StackTraceElement[])
supr java.lang.Object

CLSS public abstract interface java.lang.annotation.Annotation
meth public abstract boolean equals(java.lang.Object)
meth public abstract int hashCode()
meth public abstract java.lang.Class<? extends java.lang.annotation.Annotation> annotationType()
meth public abstract java.lang.String toString()

CLSS public abstract interface !annotation java.lang.annotation.Documented
 anno 0 java.lang.annotation.Documented()
 anno 0 java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy value=RUNTIME)
 anno 0 java.lang.annotation.Target(java.lang.annotation.ElementType[] value=[ANNOTATION_TYPE])
intf java.lang.annotation.Annotation

CLSS public abstract interface !annotation java.lang.annotation.Retention
 anno 0 java.lang.annotation.Documented()
 anno 0 java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy value=RUNTIME)
 anno 0 java.lang.annotation.Target(java.lang.annotation.ElementType[] value=[ANNOTATION_TYPE])
intf java.lang.annotation.Annotation
meth public abstract java.lang.annotation.RetentionPolicy value()

CLSS public abstract interface !annotation java.lang.annotation.Target
 anno 0 java.lang.annotation.Documented()
 anno 0 java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy value=RUNTIME)
 anno 0 java.lang.annotation.Target(java.lang.annotation.ElementType[] value=[ANNOTATION_TYPE])
intf java.lang.annotation.Annotation
meth public abstract java.lang.annotation.ElementType[] value()

CLSS public abstract interface java.lang.constant.Constable
meth public abstract java.util.Optional<? extends java.lang.constant.ConstantDesc> describeConstable()

CLSS public net.javacrumbs.shedlock.core.ExtensibleLockProvider
supr java.lang.Object

CLSS public org.jspecify.annotations.NullMarked
supr java.lang.Object

CLSS public org.junit.jupiter.api.extension.AfterAllCallback
supr java.lang.Object

CLSS public org.junit.jupiter.api.extension.AfterEachCallback
supr java.lang.Object

CLSS public org.junit.jupiter.api.extension.BeforeAllCallback
supr java.lang.Object

CLSS public org.junit.jupiter.api.extension.BeforeEachCallback
supr java.lang.Object

CLSS public org.springframework.boot.autoconfigure.AutoConfiguration
supr java.lang.Object

CLSS public org.springframework.boot.autoconfigure.condition.ConditionalOnClass
supr java.lang.Object

CLSS public org.springframework.boot.autoconfigure.condition.ConditionalOnProperty
supr java.lang.Object

CLSS public org.springframework.boot.context.properties.ConfigurationProperties
supr java.lang.Object

CLSS public org.springframework.boot.context.properties.EnableConfigurationProperties
supr java.lang.Object

CLSS public org.springframework.context.ApplicationEvent
supr java.lang.Object

CLSS public org.springframework.integration.leader.Context
supr java.lang.Object

CLSS public org.springframework.integration.support.locks.LockRegistry
supr java.lang.Object

