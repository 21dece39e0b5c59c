/** The operator's commands: {@code raftwood admin} and {@code raftwood user}. */
package io.raftwood.cli.admin;
