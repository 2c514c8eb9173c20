import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Spreadsheet
import Web

/// The register as XLSX: every child who has a certificate. ``RegisterList`` reads the same columns.
enum RegisterSheet {
    static func answer(_ visit: Visit, _ database: Database) async throws -> Answer {
        let (register, children) = try await database.read { tx -> (CertificateRegister, [RegisteredChild]) in
            let register = try CertificateRegister.of(visit, in: tx)
            return (register, try register.children(where: "a.number is not null", in: tx))
        }
        let columns: [TableColumn] = [
            .init(visit.tr("Full name of the child"), width: 36), .init(visit.tr("Date of birth"), width: 15),
            .init(visit.tr("School"), width: 32), .init(visit.tr("Certificate number"), width: 19),
            .init(visit.tr("Activated"), width: 13), .init(visit.tr("Valid until"), width: 15),
        ]
        let rows = children.map { child in
            TableRow([
                .text(child.name.full), child.born.map { .day($0) } ?? .empty, .text(register.schoolName(of: child)),
                .text(child.number ?? ""), .text(child.state == .active ? visit.tr("yes") : visit.tr("no")),
                child.lastDay.map { .day($0) } ?? .empty,
            ])
        }
        let title = visit.tr("Register of certificates")
        let sheet = Spreadsheet(
            name: title, heading: "\(title): \(register.name)", facts: [(visit.tr("As of"), .day(visit.today))],
            table: DataTable(columns: columns, rows: rows))
        return .bytes(try sheet.xlsx(), type: Spreadsheet.type)
            .with(.contentDisposition, "attachment; filename=\"certificates-\(visit.today.iso).xlsx\"")
    }
}
