import Directory
import Foundation
import Kernel
import Lists
import Postgres
import Tables
import Web

/// The diets and allergies of a school's pupils as a ZIP, for its nurse: the head may not read them (EX-3, BY-07).
///
/// It has what her page shows, so nothing about a child whose consent about health was withdrawn.
struct ExportDiets {
    let database: Database

    private static let columns: [String] = [
        "ФИО", "Класс", "Вид", "Что", "Последний день", "Сообщено", "Подтверждено медсестрой", ExportTable.personCode,
    ]

    func answer(_ visit: Visit) async throws -> Answer {
        let school: UUID = try visit.uuid("school")
        let rows: [[String]] = try await database.read { try Self.rows(of: school, at: visit.now, in: $0) }
        let about = "действующие диеты и аллергии учеников. Это сведения о здоровье: храните файл как медкарты."
        let table = ExportTable("diets", about: about, columns: Self.columns, rows: rows)
        let readme: String = "Таблица в UTF-8, разделитель «;».\n\n" + table.entry
        let bytes: Data = try await ZipWriter.zip([("README.txt", Data(readme.utf8)), table.csv])
        return .zipFile(bytes, name: "diets-\(visit.today.iso)")
    }

    private static func rows(of school: UUID, at now: Date, in tx: borrowing Transaction) throws -> [[String]] {
        let zone: SchoolZone = try Directory.zone(of: school, in: tx)
        let children: [ChildRecord] = try Directory.pupils(ofSchool: school, in: tx)
        let diets: [UUID: [Diet]] = try Diet.of(children.map(\.id), on: zone.day(of: now), in: tx)
        return children.flatMap { child -> [[String]] in
            let pupil: [String] = [child.name?.full ?? child.pupilCode, child.className?.compact ?? ""]
            return (diets[child.id] ?? []).map { diet -> [String] in
                let what: [String] = [diet.kind == .allergy ? "аллергия" : "диета", diet.what, diet.until?.iso ?? ""]
                return pupil + what + [zone.day(of: diet.saidAt).iso, diet.isConfirmed ? "да" : "", child.id.text]
            }
        }
    }
}
