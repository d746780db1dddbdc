package main

import (
	"crypto/tls"
	"os/exec"

	"go.etcd.io/etcd/client/pkg/v3/transport"
)

// mutualTLS is what members and clients need for mutual TLS on both ports. Its zero value is plaintext.
type mutualTLS struct {
	flags  []string
	client *tls.Config
}

// newMutualTLS creates a CA and a certificate in dir, with kubeadm's kind of key.
func newMutualTLS(dir string) mutualTLS {
	request := func(arguments ...string) {
		command := exec.Command("openssl", append([]string{"req", "-x509", "-newkey", "rsa:2048", "-nodes"}, arguments...)...)
		command.Dir = dir
		must(command.Run())
	}
	request("-subj", "/CN=authority", "-keyout", "ca.key", "-out", "ca.crt")
	request("-subj", "/CN=member", "-keyout", "member.key", "-out", "member.crt", "-CA", "ca.crt", "-CAkey", "ca.key",
		"-addext", "basicConstraints=CA:FALSE", "-addext", "subjectAltName=IP:127.0.0.1")

	files := transport.TLSInfo{CertFile: dir + "/member.crt", KeyFile: dir + "/member.key", TrustedCAFile: dir + "/ca.crt"}
	client, err := files.ClientConfig()
	must(err)
	var flags []string
	for _, port := range []string{"--", "--peer-"} {
		flags = append(flags, port+"cert-file="+files.CertFile, port+"key-file="+files.KeyFile,
			port+"trusted-ca-file="+files.TrustedCAFile, port+"client-cert-auth")
	}
	return mutualTLS{flags, client}
}
