import Foundation
import Kernel
import Web

/// The fields of an announcement.
struct AnnouncementInputs: Inputs {
    /// The school; if omitted, the author's first.
    let school = Input.identifier("school", .tr("School")).optional
    let people = Input.choice("people", of: Audience.People.allCases).many
        .checked(.tr("Choose who it is for.")) { people, _ in !people.isEmpty }
    /// The chosen classes; none means all that the author may address.
    let classes = Input.identifier("class").many
    let headline = Input.headline(.tr("Headline"), hint: .tr("The headline appears in lists and e-mails."))
        .ifEmpty(.tr("Write what it is about."))
    let text = Input.body(.tr("Text"))
    let lastDay = Input.day("until", .tr("Show until"), hint: .tr("After this day it is among the past ones."))
        .within(days: 0...366).explained(.tr("Choose a day from today on, within a year."))
    let asksConfirmation = Input.box("confirm")
}

extension Input<String> {
    /// The title of an announcement, a piece of news or an event.
    static func headline(_ label: Phrase, hint: Phrase? = nil) -> Input {
        line("headline", label, maximumLength: 120, hint: hint).ifEmpty(.tr("Write a headline."))
    }

    /// Returns the input for the text of an announcement, a news story or an event.
    static func body(_ label: Phrase, hint: Phrase? = nil) -> Input {
        text("text", label, maximumLength: 4_000, hint: hint).ifEmpty(.tr("Write what you have to say."))
    }
}
