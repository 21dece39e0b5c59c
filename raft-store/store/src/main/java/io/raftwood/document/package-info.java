/** The stored form of JSON documents. It runs at apply, so it uses no library. */
package io.raftwood.document;
