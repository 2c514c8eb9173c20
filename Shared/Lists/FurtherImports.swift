import Directory
public import Foundation
import Kernel
public import Postgres
import Tables
public import Web

/// The other imports that a loaded file has columns for, for the partial `lists/further`.
///
/// A former operator hands over one file with the pupils, their cards, their free meals and their balances.
public struct FurtherImports: Encodable, Sendable {
    /// An import that follows the list of pupils.
    private struct Target: Sendable {
        let path: String
        let permission: Permission
        /// The module that the school must have; nil for none.
        let module: String?
        let label: Sentence
        /// The words of which a title must have one.
        let words: Set<String>
    }

    struct Offer: Encodable, Sendable {
        let label: String
        let target: String
    }

    private static let targets: [Target] = [
        Target(
            path: "/access/schools/{school}/card-lists", permission: .manageCards, module: nil,
            label: Sentence("Cards from this file"), words: ["карта", "карты"]),
        Target(
            path: "/canteen/schools/{school}/category-lists", permission: .giveMealCategories, module: "canteen",
            label: Sentence("Free meals from this file"), words: ["льгота", "льготы", "категория"]),
        Target(
            path: "/canteen/schools/{school}/balance-lists", permission: .loadOpeningBalances, module: "canteen",
            label: Sentence("Balances from this file"), words: ["остаток", "баланс", "сальдо", "долг", "задолженность", "дебет"]),
    ]
    /// How many rows of each sheet are searched for the titles.
    private static let headRows: Int = 20

    let carried: CarriedFile
    let offers: [Offer]

    /// Whether the import at a route reads a part of such a file.
    static func includes(_ path: String) -> Bool { targets.contains { $0.path == path } }

    /// Returns nil unless the file is loaded and has columns for another import that the reader may use.
    ///
    /// The page then holds the whole file, with columns that its other readers may not see. So only the uploader gets an offer.
    ///
    /// - Parameter path: the route of the import that has loaded the file.
    public init?<Outcome>(
        after upload: ImportedFile<Outcome>, at path: String? = nil, of school: UUID, _ visit: Visit, _ database: Database
    ) async throws {
        guard upload.outcome != nil, upload.content.count <= CarriedFile.maximumBytes else { return nil }
        let allowed: [Target] = try await database.read { tx in
            let isOwn: Bool? = try tx.first(
                "select brought_by = \(visit.viewer.personID) and is_long is not true from brought_list where id = \(upload.id)",
                as: Bool.self)
            guard isOwn == true, let record: SchoolRecord = try Directory.school(school, in: tx) else { return [] }
            return try Self.targets.filter { target in
                guard target.path != path, target.module.map(record.has) != false else { return false }
                let today: Day = record.zone.day(of: visit.now)
                return try Directory.decide(visit.viewer, target.permission, about: .school(school), on: today, in: tx) == .allowed
            }
        }
        guard !allowed.isEmpty, let sheets: [Sheet] = try? await TableFile.read(upload.content, name: upload.fileName).grids() else {
            return nil
        }
        let cells: [String] = sheets.flatMap { $0.rows.prefix(Self.headRows) }.flatMap(\.cells)
        let words: Set<String> = Set(cells.flatMap { $0.lowercased().split { !$0.isLetter } }.map(String.init))
        let found: [Target] = allowed.filter { !$0.words.isDisjoint(with: words) }
        guard !found.isEmpty else { return nil }
        offers = found.map { Offer(label: visit.tr($0.label), target: $0.path.replacing("{school}", with: school.text)) }
        carried = CarriedFile(FormFile(name: upload.fileName, content: upload.content))
    }
}
