import Directory
import Foundation
import Kernel
import Lists
import Postgres
import Tables

/// Products with their prices and a cyclic menu that can be applied to any school. Applying them publishes no day's menu.
struct MenuTemplate: SchoolTemplate {
    static let productsPart: TemplatePart = TemplatePart("products", Sentence("Products and prices"))
    static let cyclePart: TemplatePart = TemplatePart("cycle", Sentence("Cyclic menu"))
    static let parts: [TemplatePart] = [productsPart, cyclePart]

    var products: [ImportProducts.Listed] = []
    var cycle: CyclicMenu = CyclicMenu(days: [:])
    /// The folded names of the products that are taken off sale.
    var withdrawn: Set<String> = []

    func apply(to target: TemplateTarget, in tx: borrowing Transaction) throws -> [TemplateOutcome] {
        try CyclicMenu.lock(target.school.id, in: tx)
        var outcomes: [TemplateOutcome] = []
        if target.mode(of: Self.productsPart) != .skip { outcomes.append(try applyProducts(to: target, in: tx)) }
        if target.mode(of: Self.cyclePart) != .skip { outcomes.append(try applyCycle(to: target, in: tx)) }
        return outcomes
    }

    /// Products match by name, and those that the template does not name stay on sale.
    private func applyProducts(to target: TemplateTarget, in tx: borrowing Transaction) throws -> TemplateOutcome {
        guard !products.isEmpty || !withdrawn.isEmpty else { return TemplateOutcome(empty: Self.productsPart) }
        let school: UUID = target.school.id
        let names: Product.Names = try Product.names(of: school, in: tx)
        let onSale: [UUID: Product] = Dictionary(try Product.all(of: school, in: tx).map { ($0.id, $0) }) { first, _ in first }
        var outcome: TemplateOutcome = TemplateOutcome(Self.productsPart)
        var seen: Set<String> = []
        var kept: Int = 0
        for one in products where seen.insert(one.name.foldedLine).inserted {
            let known: UUID? = names[one.name.foldedLine]?.first?.id
            let own: Product? = known.flatMap { onSale[$0] }
            guard known == nil || target.mode(of: Self.productsPart) == .replace else {
                if own?.price != one.price { kept += 1 }
                continue
            }
            let isChanged: Bool = try Product.put(
                one.name, group: one.group, price: one.price, allergens: one.allergens, school: school, among: names, in: tx)
            if isChanged { outcome.changes += Self.changes(of: own, to: one) }
        }
        for own in onSale.values.sorted(by: { $0.name < $1.name }) where withdrawn.contains(own.name.foldedLine) {
            try Product.end(own.id, school: school, in: tx)
            outcome.changes.append(Sentence("Take off sale: %@", own.name))
        }
        if kept > 0 {
            outcome.notes.append(Sentence("Products that keep the school's own price, or stay off sale: %@.", "\(kept)"))
        }
        return outcome
    }

    private static func changes(of own: Product?, to new: ImportProducts.Listed) -> [Sentence] {
        let price: String = ListOutcome.Stored.shown(new.price)
        guard let own else { return [Sentence("Put on sale: %@, %@ ₽", new.name, price)] }
        var found: [Sentence] = []
        if own.price != new.price {
            found.append(Sentence("%@: %@ ₽ in place of %@ ₽", own.name, price, ListOutcome.Stored.shown(own.price)))
        }
        if !new.group.isEmpty, own.group != new.group {
            found.append(Sentence("%@: the group «%@» in place of «%@»", own.name, new.group, own.group))
        }
        if !new.allergens.isEmpty, own.allergens != new.allergens {
            found.append(Sentence("%@: the allergens «%@» in place of «%@»", own.name, new.allergens, own.allergens))
        }
        // What is left is a product that was stored twice, and is on sale once now.
        return found.isEmpty ? [Sentence("Put on sale: %@, %@ ₽", own.name, price)] : found
    }

    /// A school with a cycle of its own gets no further rations unasked, because they could feed the same children under other names.
    private func applyCycle(to target: TemplateTarget, in tx: borrowing Transaction) throws -> TemplateOutcome {
        guard !cycle.days.isEmpty else { return TemplateOutcome(empty: Self.cyclePart) }
        let own: CyclicMenu = try CyclicMenu.of(target.school.id, in: tx)
        // A ration keeps the school's spelling, by which its classes are assigned to it.
        let rations: [(name: String, days: [Int: [DraftMeal]])] = cycle.rations.map { ration in
            let name: String = own.ration(named: ration)
            let days: [Int: [DraftMeal]] = cycle.of(ration: ration).days.mapValues { meals in
                meals.map { DraftMeal(kind: $0.kind, ration: name, shift: $0.shift, dishes: $0.dishes) }
            }
            return (name, days)
        }
        let differing: [(name: String, days: [Int: [DraftMeal]])] = rations.filter { own.of(ration: $0.name).days != $0.days }
        var outcome: TemplateOutcome = TemplateOutcome(Self.cyclePart)
        guard own.days.isEmpty || differing.isEmpty || target.mode(of: Self.cyclePart) == .replace else {
            outcome.notes = [Sentence("The school keeps its own cyclic menu.")]
            return outcome
        }
        for (name, days) in differing {
            try CyclicMenu.replace(name, with: days, school: target.school.id, in: tx)
            let dishes: String = "\(days.values.joined().map(\.dishes.count).reduce(0, +))"
            outcome.changes.append(
                own.rations.contains(name)
                    ? Sentence("The cycle of «%@» is replaced. Days: %@, dishes: %@.", name, "\(days.count)", dishes)
                    : Sentence("The cycle of «%@» is added. Days: %@, dishes: %@.", name, "\(days.count)", dishes))
        }
        for name in own.rations where !rations.contains(where: { $0.name == name }) {
            outcome.notes.append(Sentence("The school's own cycle of «%@» stays.", name))
        }
        return outcome
    }
}
