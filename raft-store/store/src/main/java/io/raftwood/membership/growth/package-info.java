/** Growth: surveys of the nodes, the split guard's client, and the steps towards a goal. */
package io.raftwood.membership.growth;
