import Events
import Foundation
import Messaging
import Postgres

/// Writes a line to the school's audit log when a user downloads an export or a document with names (EX-3).
enum WhenFileLeaves {
    static let hearing = Hearing(
        queue: "identity.exports", exchange: .commands,
        [.batch(RecordExport.self) { received, tx, _ in for one in received { try record(one.event, in: tx) } }])

    static func record(_ export: RecordExport, in tx: borrowing Transaction) throws {
        var detail = ["file": export.paper.flatMap(NamedPaper.init(rawValue:))?.title ?? export.fileName]
        detail["class"] = export.classes
        // A municipality's register names the pupils of all its schools.
        let within = try tx.rows("select id from school where municipality_id = \(export.schoolID)", as: UUID.self)
        try Audit.note(
            export.paper == nil ? .schoolExported : .fileTaken, by: export.takenBy, about: export.pupilID,
            onlyAt: [export.schoolID] + within, detail: detail, at: export.at, id: export.exportID, in: tx)
    }
}

extension NamedPaper {
    /// English; the catalogue has the Russian.
    var title: String {
        switch self {
        case .alphabeticalBook: "alphabetical book"
        case .classList: "class list"
        case .order: "order about pupils"
        case .classBook: "class journal"
        case .subjectPages: "pages of a subject in the class journal"
        case .archiveVolume: "volume of the archive"
        case .reportCard: "report card"
        case .report: "report of the journal"
        case .leaverMarks: "statement of a leaver's marks"
        case .studyCertificate: "certificate of study"
        case .substitutions: "hours of substitutions"
        case .mealSheet: "sheet of meals"
        case .compensation: "sheet of compensation"
        case .payoutOrder: "payment order to a family"
        case .certificateRegister: "register of certificates"
        case .tripPapers: "consents or list of a trip"
        case .teachersLoad: "teachers' load"
        case .timetable: "timetable of the whole school"
        case .refusedRows: "rows of a list that were not loaded"
        }
    }
}
