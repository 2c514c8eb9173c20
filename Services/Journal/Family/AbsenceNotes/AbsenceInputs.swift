import Events
import Foundation
import Kernel
import Web

/// The fields of a note of absence.
package struct AbsenceInputs: Inputs {
    /// How long an absence may last, in days.
    package static let longest = 90
    /// The note that is being corrected.
    static let note = Input.identifier("note").optional
    /// The only field of the form once the absence has begun.
    static let lastDay = Input.day("until", .tr("The last day away"))
    static let files = Input.file(
        "files", .tr("A certificate or another file"), accept: "image/*,.pdf",
        hint: .tr("A photo will do. Only the class teacher and the heads of the school read it.")
    ).many

    let reason = Input.choice("reason", of: AbsenceNoteReason.allCases).optional
    /// The days of the absence. They may begin up to a month ago or half a year ahead.
    let days = PeriodInput(
        Input.day("from", .tr("Day")).within(days: -30...180), .day("until", .tr("Until (if several days)")), maximumDays: longest,
        mayBeOneDay: true, error: .tr("The last day: not before the first, and at most three months later."))
    let firstLesson = Input.whole("first", .tr("Misses from"), in: 0...14).optional
    let lastLesson = Input.whole("last", .tr("Misses until"), in: 0...14).optional
    let words = Input.line("words", .tr("A word to the class teacher"), maximumLength: AbsenceNote.longest).optional
}
