import Foundation
import Kernel
import Web

/// What the columns of the whole school's grid stand for.
enum GridAxis: String, CaseIterable, Sendable {
    case schoolClass = "class"
    case teacher, room

    func title(_ visit: Visit) -> String {
        switch self {
        case .schoolClass: visit.tr("By classes")
        case .teacher: visit.tr("By teachers")
        case .room: visit.tr("By rooms")
        }
    }
}

/// The size of the sheets into which a grid is cut for printing.
enum GridPaper: String, CaseIterable, Sendable {
    case a3, a4

    /// How many columns stay readable on an upright sheet.
    var columns: Int { self == .a3 ? 10 : 6 }
}

/// The parameters of a page that shows the whole school's grid.
enum GridInputs {
    static let axis: Input<GridAxis?> = Input<GridAxis>.choice("by", of: GridAxis.allCases).optional
    static let paper: Input<GridPaper?> = Input<GridPaper>.choice("paper", of: GridPaper.allCases).optional
    /// The day whose weekly timetable is shown.
    static let asOf: Input<Day> = Input<Day>.day("as-of").within(days: -400...400)
    /// The day that is shown with its substitutions, in place of the week.
    static let day: Input<Day> = Input<Day>.day("day").within(days: -400...400)
    /// The weekly lesson whose free hours are shown.
    static let line: Input<UUID?> = Input.identifier("line").optional

    /// What a lesson's page and forms need to lead back to the grid.
    static var origin: any Inputs { axis.and(asOf) }
}
