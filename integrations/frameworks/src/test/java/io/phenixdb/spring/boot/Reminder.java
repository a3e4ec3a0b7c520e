package io.phenixdb.spring.boot;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;

/** An entity. */
@Entity
class Reminder {
  @Id
  @GeneratedValue(strategy = GenerationType.IDENTITY)
  Long id;

  String text;

  protected Reminder() {}

  Reminder(String text) {
    this.text = text;
  }
}
