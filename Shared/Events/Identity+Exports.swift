public import Foundation
import Kernel

/// The kinds of files that name people. They travel as text, so that an older Identity logs a newer kind too.
public enum NamedPaper: String, CaseIterable, Sendable {
    case alphabeticalBook, classList, order, certificateRegister
    case classBook, subjectPages, archiveVolume, reportCard, report, leaverMarks, studyCertificate, substitutions
    case mealSheet, compensation, payoutOrder
    case refusedRows
    case tripPapers
    case teachersLoad, timetable
}

/// Asks Identity to write into a school's log that somebody has taken a file of the school's data away (EX-3).
public struct RecordExport: Command {
    public static let name = "identity.export.record.v1"

    public let exportID: UUID
    public let schoolID: UUID
    public let takenBy: UUID
    /// The service that the file was downloaded from: “journal”.
    public let service: String
    /// The name of a downloaded export; for a document, the last segment of its URL, which names nobody.
    public let fileName: String
    public let at: Date
    /// A ``NamedPaper``; none for a part of the school's export.
    public let paper: String?
    /// The classes that the document is about, as they were called that day.
    public let classes: String?
    /// The pupil, if the document is about one.
    public let pupilID: UUID?

    public init(
        exportID: UUID, schoolID: UUID, takenBy: UUID, service: String, fileName: String, at: Date, paper: String? = nil,
        classes: String? = nil, pupilID: UUID? = nil
    ) {
        self.exportID = exportID
        self.schoolID = schoolID
        self.takenBy = takenBy
        self.service = service
        self.fileName = fileName
        self.at = at
        self.paper = paper
        self.classes = classes
        self.pupilID = pupilID
    }

    public var aggregate: UUID { exportID }
    /// Never expires: the export is logged however late the command arrives.
    public var expiresAt: Date? { nil }

    public static var example: RecordExport {
        RecordExport(
            exportID: .derived(from: Example.school, "export"), schoolID: Example.school, takenBy: Example.teacher, service: "journal",
            fileName: "oneroster-2026-11-20.zip", at: Example.moment, paper: "reportCard", classes: "7 «Б»", pupilID: Example.child)
    }
}
