/**
 * A Spring Boot application with JPA and Flyway, which has no library of PhenixDB but the driver.
 */
package io.phenixdb.spring.shop;
