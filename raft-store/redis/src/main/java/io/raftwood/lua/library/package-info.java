/**
 * The libraries that scripts see, and {@link io.raftwood.lua.library.Sandbox}, which runs a chunk
 * with them.
 *
 * <p>A function counts its work and what it allocates in the run's budget. None reaches a file, a
 * clock or a class, and none recurses without a small limit.
 */
package io.raftwood.lua.library;
