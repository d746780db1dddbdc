/// `balsa demo`: a cluster on this machine, with one process for each member.
///
/// [DemoCommand] creates the [DemoMember]s and checks that their ports are free
/// ([DemoCommand.PortCheck]). [Demo] starts a [DemoMember.MemberProcess] for each and watches them.
/// [Demo.StatusChanges] turns their status into sentences, which the [Demo.DemoPrinter] prints
/// between the members' own log lines.
@NullMarked
package io.balsa.cli.demo;

import org.jspecify.annotations.NullMarked;
