import Foundation
import Kernel
import Web

/// The fields of a new poll.
struct PollInputs: Inputs {
    /// The school; if omitted, the author's first.
    let school: Input<UUID?> = Input.identifier("school", .tr("School")).optional
    /// The chosen classes; none means all that the author may address.
    let classes: Input<[UUID]> = Input.identifier("class").many
    let headline: Input<String> = Input.headline(.tr("What you ask")).ifEmpty(.tr("Write your question."))
    let options: Input<[String]> = Input<String>
        .text("options", .tr("Answers to choose from"), maximumLength: 2_000, hint: .tr("One on each line."))
        .converted(.tr("Write from 2 to 10 answers, one on each line."), read: Self.lines, written: Self.text)
        .explained(.tr("Write from 2 to 10 answers, one on each line."))
        .checked(.tr("An answer may have at most 120 characters.")) { all, _ in all.allSatisfy { $0.count <= 120 } }
        .checked(.tr("Two answers are the same.")) { all, _ in Set(all.map { $0.lowercased() }).count == all.count }
    let allowsSeveral: Input<Bool> = Input.tick("several")
    let isAnonymous: Input<Bool> = Input.tick("anonymous")
    let lastDay: Input<Day> = Input.day("until", .tr("Last day of the poll"))
        .within(days: 0...366).explained(.tr("Choose a day from today on, within a year."))
    let details: Input<String> = Input.text("text", .tr("Explanation, if needed"), maximumLength: 2_000).or("")

    private static func lines(of text: String) -> [String]? {
        let all: [String] = text.split(whereSeparator: \.isNewline).map(option(in:)).filter { !$0.isEmpty }
        return Poll.numbersOfOptions.contains(all.count) ? all : nil
    }

    /// Drops the dash or bullet of a typed list; before a number it may be a minus, and stays.
    private static func option(in line: Substring) -> String {
        let whole: String = line.split(whereSeparator: \.isWhitespace).joined(separator: " ")
        let rest: Substring = whole.drop { "-–—•* ".contains($0) }
        return rest.first?.isLetter == true ? String(rest) : whole
    }

    private static func text(of lines: [String]) -> String { lines.joined(separator: "\n") }
}

/// The fields that change an open poll. What is omitted stays as it is.
struct PollChangeInputs: Inputs {
    let headline: Input<String?> = HoldPoll.inputs.headline.optional
    let options: Input<[String]?> = HoldPoll.inputs.options.optional
    /// It is read only together with `options`, because an unticked box is not sent.
    let allowsSeveral: Input<Bool> = HoldPoll.inputs.allowsSeveral
    let details: Input<String> = HoldPoll.inputs.details
    let lastDay: Input<Day?> = HoldPoll.inputs.lastDay.optional
    let addendum: Input<String> = Input.text("note", .tr("Added note, if needed"), maximumLength: 1_000).or("")
}

/// The fields of an answer to a poll.
struct PollAnswerInputs: Inputs {
    /// The version of the question and options that the form showed; if omitted, the present one.
    let wording: Input<Int?> = Input.whole("wording", in: 1...1_000_000).optional
    /// Places in the poll's options, from 0.
    let chosen: Input<[Int]> = Input.whole("option", in: 0...Poll.numbersOfOptions.upperBound - 1).many
        .explained(.tr("Choose one of the answers."))
}
