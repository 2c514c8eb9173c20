import Events
import Foundation
import Kernel
import Web

/// The fields of a note of absence.
package struct AbsenceInputs: Inputs {
    /// How long an absence may last, in days.
    package static let longest = 90
    /// When an absence may begin, in days from today.
    package static let firstDays: ClosedRange<Int> = -30...180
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
        Input.day("from", .tr("Day")).within(days: firstDays), .day("until", .tr("Until (if several days)")), maximumDays: longest,
        mayBeOneDay: true, error: .tr("The last day: not before the first, and at most three months later."))
    let firstLesson: Input<LessonPick?> = AbsenceInputs.lesson("first", .tr("Misses from"))
    let lastLesson: Input<LessonPick?> = AbsenceInputs.lesson("last", .tr("Misses until"))
    /// The lessons and hours that the form listed. A program need not send it.
    let shown: Input<String?> = Input<String>.line("shown", maximumLength: 1000).optional
    let words = Input.line("words", .tr("A word to the class teacher"), maximumLength: AbsenceNote.longest).optional

    private static func lesson(_ name: String, _ label: Phrase) -> Input<LessonPick?> {
        let pick: Input<LessonPick> = Input<String>.line(name, label, maximumLength: 20)
            .converted(.tr("Choose a lesson from the list."), read: { LessonPick.parse($0) }, written: { $0.text })
        return pick.optional
    }
}
