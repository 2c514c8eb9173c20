import Web

/// A meal as its form was sent, from a day's draft or from a day of the cycle.
struct SentMeal: Sendable {
    /// The meal's key when the page was made; empty for a new one.
    private let key: String
    /// The submitted meal; nil if the form removes it.
    var meal: DraftMeal?
    private let rows: [Int]
    private let twice: FieldErrors

    /// - Throws: `FieldErrors`.
    init(key: String, _ reader: FormReader) throws {
        let inputs = DraftForm.meal
        self.key = key
        meal = reader.has(inputs.drop) ? nil : try inputs.meal(in: reader)
        rows = inputs.rowsOfDishes(in: reader)
        twice = FieldErrors([MealInputs.whole: reader.visit.tr("This ration has this meal already.")])
    }

    /// Replaces, adds or removes this meal in a day's `meals`.
    ///
    /// - Returns: whether a row holds another dish than before.
    func put(into meals: inout [DraftMeal], known: KnownDishes) throws -> Bool {
        let place = meals.firstIndex { $0.key == key }
        let before = place.map { meals[$0].dishes } ?? []
        guard let revision = meal.map({ MealRevision($0, rows: rows, before: before, known: known) }) else {
            meals.removeAll { $0.key == key }
            return false
        }
        if revision.meal.key != key, meals.contains(where: { $0.key == revision.meal.key }) { throw twice }
        if let place { meals[place] = revision.meal } else { meals.append(revision.meal) }
        return revision.isDishReplaced
    }
}
