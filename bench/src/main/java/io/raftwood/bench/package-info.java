/** The benchmarks and fault tests. They use servers only as clients do. */
package io.raftwood.bench;
