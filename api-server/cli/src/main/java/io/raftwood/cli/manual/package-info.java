/** Help: manual pages, help screens, and suggestions for misspelled commands. */
package io.raftwood.cli.manual;
