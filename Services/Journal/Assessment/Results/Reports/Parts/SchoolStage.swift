import Web

/// A level of general education, for which reports have a subtotal.
enum SchoolStage: Int, Sendable {
    case primary = 1
    case basic, secondary

    init(grade: Int) { self = grade <= 4 ? .primary : grade <= 9 ? .basic : .secondary }

    /// Returns the stage whose subtotal stands below `grade`, among the grades that a table has.
    ///
    /// A table of one stage has its total instead, and a stage of one grade that grade's row.
    static func ending(with grade: Int, among grades: [Int]) -> SchoolStage? {
        let stage = SchoolStage(grade: grade)
        let own: [Int] = grades.filter(stage.includes)
        return own.count > 1 && own.count < grades.count && own.max() == grade ? stage : nil
    }

    func includes(grade: Int) -> Bool { SchoolStage(grade: grade) == self }

    func title(_ visit: Visit) -> String {
        switch self {
        case .primary: visit.tr("Grades 1–4")
        case .basic: visit.tr("Grades 5–9")
        case .secondary: visit.tr("Grades 10–11")
        }
    }
}
