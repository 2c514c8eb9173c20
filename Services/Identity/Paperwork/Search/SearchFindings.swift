import Directory
import Foundation
import Kernel
import Web

/// What one reading of a text finds for a reader, the best first in each list.
struct SearchFindings: Sendable {
    let query: SearchQuery
    let people: [SearchCandidate]
    let actions: [(entry: SearchCatalogue.Action, score: Int)]
    let sections: [(entry: StaffSearch.Section, score: Int)]
    let guides: [SearchCatalogue.Guide]
    /// The words that name neither a person who was found nor anything of the catalogue.
    let unexplained: [String]

    /// Returns the findings of the reading that explains most of the text, the earliest of equal ones.
    static func best(of readings: [SearchQuery], among candidates: [SearchCandidate], _ scope: SearchScope) -> SearchFindings? {
        readings.map { SearchFindings($0, among: candidates, scope) }.min { $0.doubt.lexicographicallyPrecedes($1.doubt) }
    }

    private init(_ query: SearchQuery, among candidates: [SearchCandidate], _ scope: SearchScope) {
        let catalogue: SearchCatalogue = .shared
        let exact: [SearchCandidate] = candidates.filter(\.isExact)
        let named: NamedPeople = NamedPeople(query, among: candidates.filter { !$0.isExact }, catalogue)
        var explained: Set<String> = Set(named.words)
        func ranked<Entry>(_ entries: [Entry], by known: (Entry) -> (String, SearchCatalogue.Words?)) -> [(entry: Entry, score: Int)] {
            entries.compactMap { (entry: Entry) -> (entry: Entry, score: Int)? in
                let (title, listed) = known(entry)
                guard let fit = catalogue.fit(of: query.words, titles: [title, scope.visit.tr(title)], words: listed) else { return nil }
                explained.formUnion(fit.words)
                return (entry: entry, score: fit.score)
            }.sorted { $0.score > $1.score }
        }
        self.query = query
        people = exact + named.people
        let usable: [SearchCatalogue.Action] = catalogue.actions.filter {
            scope.hasAny(of: $0.sections) && scope.has(module: $0.module) && scope.suits(needsMarks: $0.needsMarks)
        }
        let readable: [SearchCatalogue.Guide] = catalogue.guides.filter {
            scope.hasAny(of: $0.sections) && scope.suits(needsMarks: $0.needsMarks)
        }
        actions = ranked(usable) { ($0.title, $0.words) }
        sections = ranked(scope.sections) { ($0.title, catalogue.sections[$0.key]) }
        guides = ranked(readable) { ($0.title, $0.words) }.map(\.entry)
        unexplained = query.words.withoutRepeats.filter { !explained.contains($0) && !catalogue.knows($0) }
    }

    /// A reading that finds nothing is the worst. Then the unexplained words count, and a class with its letter wins over a grade.
    private var doubt: [Int] {
        let isEmpty: Bool = people.isEmpty && actions.isEmpty && sections.isEmpty && guides.isEmpty && query.classes.isEmpty
        return [isEmpty ? 1 : 0, unexplained.count, query.namesLetter ? 0 : 1]
    }
}
