public import Foundation
import Kernel

/// Asks Identity to write into a school's log that somebody has taken a file of the school's data away (EX-3).
public struct RecordExport: Command {
    public static let name = "identity.export.record.v1"

    public let exportID: UUID
    public let schoolID: UUID
    public let takenBy: UUID
    /// “journal”: where he took it.
    public let service: String
    /// The name under which he got it.
    public let fileName: String
    public let at: Date

    public init(exportID: UUID, schoolID: UUID, takenBy: UUID, service: String, fileName: String, at: Date) {
        self.exportID = exportID
        self.schoolID = schoolID
        self.takenBy = takenBy
        self.service = service
        self.fileName = fileName
        self.at = at
    }

    public var aggregate: UUID { exportID }
    /// It is written down however late.
    public var expiresAt: Date? { nil }

    public static var example: RecordExport {
        RecordExport(
            exportID: .derived(from: Example.school, "export"), schoolID: Example.school, takenBy: Example.teacher, service: "journal",
            fileName: "oneroster-2026-11-20.zip", at: Example.moment)
    }
}
