import Directory
import Foundation
import Kernel
import Web

/// How many of a day's eaters have one diet or allergy, for a caterer's office (CT-10).
struct DietCount: Codable, Sendable, Equatable {
    /// Nil for the entries whose words stay at the school.
    let what: String?
    let isAllergy: Bool
    var eaters: Int

    private var key: String { what.map { "\(isAllergy) \(FoodName.key($0))" } ?? "\(isAllergy)" }

    /// Counts the children of these places. A child counts once for each of his diets, however many meals he has.
    ///
    /// A family's free text may name the child. So only a text that the nurse has confirmed, and that lacks his name, is passed on.
    /// Any other text is counted by the known foods that it excludes, and by its kind.
    static func all(of ordered: [Place]) -> [DietCount] {
        var seen: Set<UUID> = []
        let eaters: [Place] = ordered.filter { !$0.diets.isEmpty && seen.insert($0.child.id).inserted }
        return sum(
            eaters.flatMap { place -> [DietCount] in
                let own: [DietCount] = place.diets.flatMap { counts(of: $0, place.child) }
                var keys: Set<String> = []
                return own.filter { keys.insert($0.key).inserted }
            })
    }

    private static func counts(of diet: Diet, _ child: ChildRecord) -> [DietCount] {
        let isAllergy: Bool = diet.kind == .allergy
        let words: [String] = diet.what.foldedWords.map { String($0) }.filter { !names(child, in: $0) }
        let known: (names: [String], isWhole: Bool) = KnownFood.excluded(by: words, isAllergy: isAllergy)
        var texts: [String?] = known.names
        if !known.isWhole { texts = diet.isConfirmed && !names(child, in: diet.what) ? [diet.what] : texts + [nil] }
        return texts.map { DietCount(what: $0, isAllergy: isAllergy, eaters: 1) }
    }

    /// Adds up the counts of the same diets, the most frequent first and the unnamed ones last.
    static func sum(_ counts: [DietCount]) -> [DietCount] {
        var sums: [String: DietCount] = [:]
        for count in counts {
            sums[count.key, default: DietCount(what: count.what, isAllergy: count.isAllergy, eaters: 0)].eaters += count.eaters
        }
        let unnamed: [DietCount] = [true, false].compactMap { sums.removeValue(forKey: "\($0)") }
        return sums.values.sorted { ($1.eaters, $0.key) < ($0.eaters, $1.key) } + unnamed
    }

    /// Returns the count as «без глютена: 3».
    func words(_ visit: Visit) -> String {
        guard let what else {
            return isAllergy
                ? visit.tr("other allergies, which the school's kitchen knows: %@", eaters)
                : visit.tr("other diets, which the school's kitchen knows: %@", eaters)
        }
        return isAllergy ? visit.tr("allergy (%@): %@", what, eaters) : "\(what): \(eaters)"
    }

    /// Whether a text has the child's surname or given name, with any ending.
    private static func names(_ child: ChildRecord, in text: String) -> Bool {
        guard let name = child.name else { return false }
        let stems: [String] = "\(name.surname) \(name.given)".foldedWords.map { $0.count > 3 ? String($0.dropLast()) : String($0) }
        return text.foldedWords.contains { word in stems.contains { word.hasPrefix($0) } }
    }
}
