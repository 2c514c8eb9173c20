import Directory
public import Foundation
import Kernel
public import Postgres
import Tables
public import Web

/// The later imports that a file has columns for, for the partial `lists/further`.
///
/// A former operator hands over one file with the pupils, their cards, their free meals and their balances.
public struct FurtherImports: Encodable, Sendable {
    /// An import that follows the list of pupils.
    private struct Target: Sendable {
        let path: String
        let permission: Permission
        /// The module that the school must have; nil for none.
        let module: String?
        /// What it loads, as an item of a list in a sentence.
        let subject: Sentence
        let label: Sentence
        /// The words of which a title must have one.
        let words: Set<String>
    }

    struct Offer: Encodable, Sendable {
        let label: String
        let target: String
        let carried: CarriedFile
    }

    /// In the order in which they are offered.
    private static let targets: [Target] = [
        Target(
            path: "/access/schools/{school}/card-lists", permission: .manageCards, module: nil, subject: Sentence("card numbers"),
            label: Sentence("Cards from this file"), words: ["карта", "карты"]),
        Target(
            path: "/canteen/schools/{school}/category-lists", permission: .giveMealCategories, module: "canteen",
            subject: Sentence("rights to free meals"), label: Sentence("Free meals from this file"),
            words: ["льгота", "льготы", "категория"]),
        Target(
            path: "/canteen/schools/{school}/balance-lists", permission: .loadOpeningBalances, module: "canteen",
            subject: Sentence("balances of accounts"), label: Sentence("Balances from this file"),
            words: ["остаток", "баланс", "сальдо", "долг", "задолженность", "дебет"]),
    ]
    /// How many rows of each sheet are searched for the titles.
    private static let headRows: Int = 20

    /// Names the columns that later imports will load; nil once this import has done its part.
    private(set) var coming: String?
    /// The next import that the reader may use.
    private(set) var offer: Offer?
    /// Names the columns whose imports the reader may not use.
    private(set) var forOthers: String?

    /// Whether the import at a route reads a part of such a file.
    static func includes(_ path: String) -> Bool { targets.contains { $0.path == path } }

    /// Returns nil unless the reader has uploaded the file, and it has columns for a later import.
    ///
    /// An offer holds the whole file, with columns that the page's other readers may not see.
    ///
    /// - Parameters:
    ///   - path: the route of the import that shows the file; nil for the list of pupils.
    ///   - isNothingNew: whether the preview has nothing to load, so that the next import follows it at once.
    public init?<Outcome>(
        after upload: ImportedFile<Outcome>, at path: String? = nil, isNothingNew: Bool = false, of school: UUID, _ visit: Visit,
        _ database: Database
    ) async throws {
        let later: [Target] = Array(Self.targets.dropFirst(Self.targets.firstIndex { $0.path == path }.map { $0 + 1 } ?? 0))
        guard !later.isEmpty, upload.content.count <= CarriedFile.maximumBytes,
            let sheets: [Sheet] = try? await TableFile.read(upload.content, name: upload.fileName).grids()
        else { return nil }
        let cells: [String] = sheets.flatMap { $0.rows.prefix(Self.headRows) }.flatMap(\.cells)
        let words: Set<String> = Set(cells.flatMap { $0.lowercased().split { !$0.isLetter } }.map(String.init))
        let found: [Target] = later.filter { !$0.words.isDisjoint(with: words) }
        guard !found.isEmpty else { return nil }
        let steps: [(target: Target, isAllowed: Bool)] = try await database.read { tx in
            let isOwn: Bool? = try tx.first(
                "select brought_by = \(visit.viewer.personID) and is_long is not true from brought_list where id = \(upload.id)",
                as: Bool.self)
            guard isOwn == true, let record: SchoolRecord = try Directory.school(school, in: tx) else { return [] }
            let today: Day = record.zone.day(of: visit.now)
            return try found.filter { $0.module.map(record.has) != false }.map { target in
                (target, try Directory.decide(visit.viewer, target.permission, about: .school(school), on: today, in: tx) == .allowed)
            }
        }
        guard !steps.isEmpty else { return nil }
        func subjects(_ some: [Target]) -> String { some.map { visit.tr($0.subject) }.joined(separator: ", ") }
        guard upload.outcome != nil || isNothingNew else {
            coming = visit.tr("Other columns are loaded in the next steps, after this list: %@.", subjects(steps.map(\.target)))
            return
        }
        let file: CarriedFile = CarriedFile(FormFile(name: upload.fileName, content: upload.content))
        offer = steps.first(where: \.isAllowed).map { step in
            Offer(label: visit.tr(step.target.label), target: step.target.path.replacing("{school}", with: school.text), carried: file)
        }
        let others: [Target] = steps.filter { !$0.isAllowed }.map(\.target)
        forOthers = others.isEmpty ? nil : visit.tr("Give this file to whoever loads the rest: %@.", subjects(others))
    }
}
