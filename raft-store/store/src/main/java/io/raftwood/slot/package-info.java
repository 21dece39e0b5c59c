/** Slots: the rule that gives a key its slot, the ranges that groups own, and cuts between them. */
package io.raftwood.slot;
