import Foundation
import Kernel
import Web

extension FormRenderer {
    /// Returns the selector of the class that pupils of one grade move to. That grade comes first, and the others stand apart.
    func moveField(_ input: Input<UUID?>, _ chosen: UUID? = nil, grade: Int, among classes: [ListedClass]) -> Field {
        let parallel: [String] = classes.filter { $0.name.grade == grade }.map(\.id.text)
        let others: [String] = classes.filter { $0.name.grade != grade }.map(\.id.text)
        let choices: [(value: UUID?, title: String)] = classes.map { ($0.id, $0.name.text) }
        let hint: String? = others.isEmpty ? nil : visit.tr("A class under «Another grade» changes the pupil's year of study.")
        return field(input, .some(chosen), among: choices, blank: chosen == nil ? visit.tr("not chosen") : nil, hint: hint)
            .grouped([(visit.tr("The same grade"), parallel), (visit.tr("Another grade"), others)])
    }
}
