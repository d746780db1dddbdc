package io.balsa.client.admin;

/// A member's id and addresses.
///
/// @param id positive, and never reused for another member
/// @param peerAddress such as `10.0.0.1:2380`. May be empty in a request if the cluster knows it
/// @param clientAddress such as `10.0.0.1:2379`; empty if it is unknown. Ignored in requests
/// @param name empty until the member has started. Ignored in requests
public record MemberAddress(long id, String peerAddress, String clientAddress, String name) {
    /// A member at this peer address.
    public static MemberAddress of(long id, String peerAddress) {
        return new MemberAddress(id, peerAddress, "", "");
    }

    /// A member whose address the cluster already knows.
    public static MemberAddress of(long id) {
        return of(id, "");
    }
}
