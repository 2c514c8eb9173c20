import Foundation
import Kernel
import Web

/// The terms of a year, a row for each. An empty row is none; a row with a name must have its days.
struct TermInputs: Inputs {
    /// How many rows are read.
    static let rows = 0..<100

    /// Refuses a row that has a day and no name.
    /// The page sends it; without it such a row is left out, which programs rely on.
    let needsNames = Input.tick("needs-names")
    /// Makes the public holidays within the terms days without lessons.
    let withHolidays: Input<Bool> = Input.tick("with-holidays")
    /// Shows first how many school days of which classes appear or go. Without it the terms are saved at once.
    let preview: Input<Bool> = Input.tick("preview")
    /// What the preview has given to the form. The terms are saved if their changes are still those that it has shown.
    let seen: Input<String?> = Input.line("seen", maximumLength: 36).optional
    let name = Input.line("name-{row}", .tr("Name"), maximumLength: 40).optional
    let starts = Input.day("starts-{row}", .tr("First day"))
    let ends = Input.day("ends-{row}", .tr("Last day"))
    let grades: Input<[Int]> = TermInputs.grades(named: "grades-{row}")

    static func grades(named name: String) -> Input<[Int]> {
        Input.line(name, .tr("Grades"), maximumLength: 60).assisted(placeholder: .tr("all"))
            .converted(.tr("Grades like 10–11, or nothing for all."), read: { GradeRange.read($0) }, written: { GradeRange.text($0) }).or([]
            )
    }
}

/// A day without lessons, or with those of another weekday.
struct UnusualDayInputs: Inputs {
    let day = Input.nearDay("day", .tr("Day"))
    /// The weekday whose lessons are held; 0 for none.
    let works = Input.whole("works", .tr("What is there"), in: 0...7)
    let reason = Input.line("reason", .tr("Why"), maximumLength: 80).or("")
}

/// The fields that select a bell schedule, both in its form and in the page's address.
struct BellPlanInputs: Inputs {
    let shift = Input.whole("shift", in: 1...3)
    /// 0 for every day.
    let weekday = Input.whole("weekday", in: 0...7)
    /// The ID of a short-day schedule, selected instead of a weekday's.
    let variant = Input.identifier("variant").optional
}

/// The bells of a day, a row for each lesson.
struct BellInputs: Inputs {
    let plan = BellPlanInputs()
    let from = Input.time("from-{row}", .tr("Begins")).optional
    let to = Input.time("to-{row}", .tr("Ends")).optional
}

/// The fields of a short day: its date and its bell schedule.
struct ShortDayInputs: Inputs {
    enum Ring: Sendable {
        /// A lesson length whose bells will be computed from the usual ones.
        case minutes(Int)
        case variant(UUID)

        init?(_ text: String) {
            if let id = UUID(uuidString: text) {
                self = .variant(id)
            } else if let minutes = Int(text), BellVariant.lengths.contains(minutes) {
                self = .minutes(minutes)
            } else {
                return nil
            }
        }

        var text: String {
            switch self {
            case .minutes(let minutes): "\(minutes)"
            case .variant(let id): id.text
            }
        }
    }

    let day = Input.nearDay("short", .tr("Day"))
    let ring = Input.line(
        "ring", .tr("What rings"), maximumLength: 36, hint: .tr("The breaks stay as they are. Below you can change each bell.")
    ).converted(.tr("Choose one."), read: { Ring($0) }, written: \.text).explained(.tr("Choose one."))
}

/// The fields that restart the count of odd and even weeks from a given week.
struct WeekCountInputs: Inputs {
    let week = Input.nearDay("counted", .tr("The week of"))
    let number = Input<Int>.choice("parity", .tr("Is"), among: [("1", 1, .tr("odd")), ("2", 2, .tr("even"))])
}
