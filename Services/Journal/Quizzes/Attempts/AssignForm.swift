import Directory
import Foundation
import JournalCore
import Kernel
import Postgres
import Web

/// The validated form of a test's assignment: when it opens and closes, and whether right answers are shown.
struct AssignForm: Sendable {
    let opens: Date
    let closes: Date
    let showsAnswers: Bool

    struct Fields: Inputs {
        let from = Input.nearDay("from", .tr("Open from"))
        let fromTime = Input.time("from-time", .tr("at (time)"))
        let until = Input.nearDay("until", .tr("Open until"))
        let untilTime = Input.time("until-time", .tr("until (time)"))
        let showsAnswers = Input<Bool>.choice(
            "answers", .tr("Right answers"),
            among: [
                ("no", false, .tr("pupils do not see them")), ("yes", true, .tr("pupils see them when everybody has written the test")),
            ]
        ).or(false)
    }

    static let inputs = Fields()

    init(_ reader: FormReader) throws {
        let inputs = Self.inputs
        let visit = reader.visit
        let (from, fromTime, until, untilTime) = try reader.read(inputs.from, inputs.fromTime, inputs.until, inputs.untilTime)
        opens = visit.zone.date(from, fromTime)
        closes = visit.zone.date(until, untilTime)
        showsAnswers = reader[inputs.showsAnswers] ?? false
        guard opens < closes else { throw FieldErrors(inputs.until, visit.tr("The end comes after the beginning.")) }
    }

    /// Returns the fields, filled from `assigned`; a new assignment (nil) opens now and closes in a week.
    static func fields(_ form: FormRenderer, _ assigned: AssignedQuiz?) -> [Field] {
        let visit = form.visit
        let zone = form.visit.zone
        let opens = assigned?.opens ?? visit.now
        let closes = assigned?.closes ?? zone.date(visit.today + 7, TimeOfDay(hour: 20, minute: 0) ?? .midnight)
        return [
            form.field(inputs.from, zone.day(of: opens)), form.field(inputs.fromTime, zone.timeOfDay(of: opens)),
            form.field(inputs.until, zone.day(of: closes)), form.field(inputs.untilTime, zone.timeOfDay(of: closes)),
            form.field(inputs.showsAnswers, assigned?.showsAnswers),
        ]
    }
}
