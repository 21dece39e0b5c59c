package io.raftwood.lua;

/** The values of the type userdata. Scripts cannot create any. */
public enum Userdata {
  /** JSON's null. */
  NULL
}
