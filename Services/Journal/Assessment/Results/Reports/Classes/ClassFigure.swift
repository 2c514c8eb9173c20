import Foundation
import Web

/// A figure of the class teacher's report.
enum ClassFigure: Sendable, Equatable {
    enum Movement: String, Sendable, CaseIterable {
        case start, arrived, left, end
    }

    enum Missed: String, Sendable, CaseIterable {
        case missed, excused, ill, unexcused, unexplained

        func count(_ absences: AbsenceCount) -> Int {
            switch self {
            case .missed: absences.lessons
            case .excused: absences.excused
            case .ill: absences.illLessons
            case .unexcused: absences.withoutReason
            case .unexplained: absences.open
            }
        }
    }

    case movement(Movement)
    case standing(PupilStanding)
    case notAssessed
    case passed, quality, degree
    case missed(Missed)

    static let ofMovement: [ClassFigure] = Movement.allCases.map { .movement($0) }
    static let ofStandings: [ClassFigure] = PupilStanding.allCases.map { .standing($0) } + [.notAssessed]
    static let ofMissed: [ClassFigure] = Missed.allCases.map { .missed($0) }
    static let formulas: [ClassFigure] = [.passed, .quality, .degree]
    static let all: [ClassFigure] = formulas + ofMovement + ofStandings + ofMissed

    /// The name of the list of pupils that the figure opens.
    var list: String {
        switch self {
        case .movement(let kind): kind.rawValue
        case .standing(let standing): standing.rawValue
        case .notAssessed: "not-assessed"
        case .passed: "passed"
        case .quality: "quality"
        case .degree: "degree"
        case .missed(let kind): kind.rawValue
        }
    }

    func title(_ visit: Visit) -> String {
        switch self {
        case .movement(.start): visit.tr("Pupils at the beginning")
        case .movement(.arrived): visit.tr("Arrived")
        case .movement(.left): visit.tr("Left the class")
        case .movement(.end): visit.tr("Pupils at the end")
        case .standing(let standing): standing.title(visit)
        case .notAssessed: visit.tr("Pupils with «н/а»")
        case .passed: visit.tr("Passed")
        case .quality: visit.tr("Quality")
        case .degree: visit.tr("Degree of learning")
        case .missed(.missed): visit.tr("Lessons missed")
        case .missed(.excused): visit.tr("Missed with a good reason")
        case .missed(.ill): visit.tr("Missed through illness")
        case .missed(.unexcused): visit.tr("Missed without a good reason")
        case .missed(.unexplained): visit.tr("Missed for an unknown reason")
        }
    }

    /// Whether a pupil is among those whom a figure of results counts.
    func counts(_ pupil: PeriodResults.Pupil) -> Bool {
        switch self {
        case .standing(let standing): pupil.standing == standing
        case .notAssessed: pupil.lowest == AssessmentRules.notAssessed
        case .passed, .quality, .degree: pupil.lowest != nil
        case .movement, .missed: false
        }
    }
}

/// The report figures of several classes taken together.
struct ClassFigures: Sendable {
    private let pupils: [PeriodResults.Pupil]
    private let isMarked: Bool
    private let figures: Figures
    private let movement: MovementCount
    private let absences: AbsenceCount

    init(of classes: [ReportClass], _ read: ClassResults) {
        pupils = read.results.pupils(of: classes)
        isMarked = classes.contains { $0.markedPart != nil }
        figures = read.results.figures(of: classes)
        movement = read.movement.count(of: classes.map(\.id))
        absences = read.absences.count(ofClasses: classes.map(\.id))
    }

    subscript(figure: ClassFigure) -> ReportCell {
        switch figure {
        case .movement(.start): .number(movement.atStart)
        case .movement(.arrived): .number(movement.arrived)
        case .movement(.left): .number(movement.left)
        case .movement(.end): .number(movement.atEnd)
        case .standing, .notAssessed: .number(isMarked ? pupils.count(where: figure.counts) : nil)
        case .passed: .percent(figures.passed)
        case .quality: .percent(figures.quality)
        case .degree: .hundredths(figures.degree)
        case .missed(let kind): .number(kind.count(absences))
        }
    }
}
