import Testing
import Vocabulary

@Test("Each number is the index of its case; scripts/number-cases writes them")
func numbers() {
  #expect(EventKind.allCases.map(\.number) == Array(EventKind.allCases.indices))
  #expect(Field.allCases.map(\.number) == Array(Field.allCases.indices))
}
