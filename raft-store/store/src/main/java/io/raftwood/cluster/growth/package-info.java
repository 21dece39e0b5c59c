/**
 * Planning the splits and moves by which a cluster grows. Pure functions of the map and a survey.
 */
package io.raftwood.cluster.growth;
