package io.balsa.tls;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import javax.naming.NamingException;
import javax.naming.ldap.LdapName;

/// The names in a certificate, matched by the rules of RFC 6125 as Go applies them.
///
/// @param commonNames the common names of its subject; usually one
/// @param dnsNames its host names in lower case, including wildcards such as `*.example.org`
/// @param addresses its IP addresses
public record CertificateNames(
        List<String> commonNames, List<String> dnsNames, List<InetAddress> addresses) {
    /// The kinds of subject alternative names (RFC 5280 §4.2.1.6).
    private static final int DNS_NAME = 2;

    private static final int IP_ADDRESS = 7;

    private static final String OCTET = "(25[0-5]|2[0-4]\\d|1?\\d?\\d)";
    private static final Pattern IP_LITERAL =
            Pattern.compile("(%s\\.){3}%s|\\[?\\p{XDigit}*:.*".formatted(OCTET, OCTET));

    /// Copies the lists.
    public CertificateNames {
        commonNames = List.copyOf(commonNames);
        dnsNames = List.copyOf(dnsNames);
        addresses = List.copyOf(addresses);
    }

    /// The names in `certificate`.
    ///
    /// @throws CertificateParsingException if a name is malformed
    public static CertificateNames of(X509Certificate certificate)
            throws CertificateParsingException {
        var dnsNames = new ArrayList<String>();
        var addresses = new ArrayList<InetAddress>();
        var alternatives = certificate.getSubjectAlternativeNames();
        try {
            for (var name : alternatives == null ? List.<List<?>>of() : alternatives) {
                var value = String.valueOf(name.get(1));
                if (name.get(0).equals(DNS_NAME)) {
                    dnsNames.add(value.toLowerCase(Locale.ROOT));
                } else if (name.get(0).equals(IP_ADDRESS) && isAddress(value)) {
                    addresses.add(InetAddress.getByName(value));
                }
            }
            return new CertificateNames(commonNames(certificate), dnsNames, addresses);
        } catch (NamingException | UnknownHostException malformed) {
            throw new CertificateParsingException(malformed);
        }
    }

    private static List<String> commonNames(X509Certificate certificate) throws NamingException {
        var names = new ArrayList<String>();
        for (var part : new LdapName(certificate.getSubjectX500Principal().getName()).getRdns()) {
            var values = part.toAttributes().get("CN");
            for (var i = 0; values != null && i < values.size(); i++) {
                names.add(String.valueOf(values.get(i)));
            }
        }
        return names;
    }

    /// Whether `host` is written as an IP address.
    static boolean isAddress(String host) {
        return IP_LITERAL.matcher(host).matches();
    }

    /// The host names and IP addresses.
    public List<String> hosts() {
        return Stream.concat(dnsNames.stream(), addresses.stream().map(InetAddress::getHostAddress))
                .toList();
    }

    /// Whether the certificate is valid for a host name or IP address. A wildcard stands for one
    /// label, and the common name does not count. Resolves no name.
    public boolean isValidFor(String host) {
        if (isAddress(host)) {
            try {
                return addresses.contains(InetAddress.getByName(host));
            } catch (UnknownHostException malformed) {
                return false;
            }
        }
        var name = host.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
        return dnsNames.contains(name) || dnsNames.contains(name.replaceFirst("^[^.]+\\.", "*."));
    }
}
