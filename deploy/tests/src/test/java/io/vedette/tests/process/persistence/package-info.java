/** Tests of the data files under crashes, power loss, disk faults and operator mistakes. */
package io.vedette.tests.process.persistence;
